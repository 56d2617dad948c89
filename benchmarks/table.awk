# SPDX-License-Identifier: Apache-2.0
#
# Turns tab-separated lines of "row, side, unit, value" into a Markdown table with each side's median. False positives are summed.
# The value "null" is a timeout, and sorts after all other values.
#
#   -v sides=A,B,C    the columns
#   -v ratios=C/A     more columns, separated by commas, each with the median of the ratios of the single turns

function summary(list, unit,    a, n, i, j, t, sum) {
    n = split(list, a, " ")
    if (n == 0) return ""
    for (i = 1; i <= n; i++) {
        t = a[i] == "null" ? 2 * NEVER : a[i] + 0
        sum += t
        for (j = i - 1; j > 0 && a[j] > t; j--) a[j + 1] = a[j]
        a[j + 1] = t
    }
    return unit == "false positives" ? sum : (a[int((n + 1) / 2)] + a[int(n / 2) + 1]) / 2
}

function shown(x,    text) {
    if (x == "") return "–"
    if (x >= NEVER) return "timeout"
    text = sprintf(x < 100 && x != int(x) ? "%.1f" : "%.0f", x)
    while (match(text, /[0-9][0-9][0-9][0-9](,|$)/)) text = substr(text, 1, RSTART) "," substr(text, RSTART + 1)
    return text
}

function quotient(x, y) {
    return x == "" || y == "" || y == 0 || x >= NEVER || y >= NEVER ? "–" : sprintf(x / y < 0.1 ? "%.3f" : "%.2f", x / y)
}

# The speed of a machine drifts, so each value is compared with the one of the same turn. If values are missing, the medians are compared.
function ratio(above, below, unit,    a, b, n, i, turns) {
    n = split(above, a, " ")
    if (n == 0 || n != split(below, b, " ") || unit == "false positives" || (above below " ") ~ / (null|[0.]+) /)
        return quotient(summary(above, unit), summary(below, unit))
    for (i = 1; i <= n; i++) turns = turns " " a[i] / b[i]
    return quotient(summary(turns, unit), 1)
}

BEGIN { FS = "\t"; NEVER = 1e15 }

{
    key = $1 FS $3
    if (!(key in seen)) order[seen[key] = ++rows] = key
    values[key, $2] = values[key, $2] " " $4
}

END {
    if (rows == 0) exit
    columns = split(sides (ratios == "" ? "" : ",") ratios, column, ",")
    printf "\n| work | unit |"
    for (c = 1; c <= columns; c++) { name = column[c]; sub("/", " / ", name); printf " %s |", name }
    printf "\n| --- | --- |"
    for (c = 1; c <= columns; c++) printf " --- |"
    for (r = 1; r <= rows; r++) {
        split(order[r], part, FS)
        printf "\n| %s | %s |", part[1], part[2]
        for (c = 1; c <= columns; c++) {
            is_ratio = split(column[c], side, "/") == 2
            first = values[order[r], side[1]]
            printf " %s |", is_ratio ? ratio(first, values[order[r], side[2]], part[2]) : shown(summary(first, part[2]))
        }
    }
    print ""
}
