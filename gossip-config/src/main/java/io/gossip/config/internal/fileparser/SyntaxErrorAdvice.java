/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * A YAML or JSON syntax error, with advice on how to fix it. The parsers' own messages describe their internal state,
 * so only the position is taken from them, and the advice is derived from the text at that position.
 *
 * @param line the line, counted from 1
 * @param column the column in characters, counted from 1
 * @param advice the cause and the fix
 */
record SyntaxErrorAdvice(int line, int column, String advice) {
    private static final String RESERVED_INDICATORS = "@`%|>&*!";

    void report(String syntax, ParsedConfigFileBuilder content) {
        content.error(line, column, "invalid " + syntax + ": " + advice);
        content.markIncomplete();
    }

    /** The mark {@code reached} is the position of an error that has none of its own. */
    static SyntaxErrorAdvice inYaml(String text, RuntimeException malformed, Mark reached) {
        if (malformed instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
            return at(text, marked.getProblemMark(), marked.getContextMark());
        }
        if (malformed instanceof ReaderException unreadable) {
            return forbiddenCharacter(text, unreadable);
        }
        return errorAt(reached, "a key must be plain text; write one KEY: VALUE per line, and quote IPv6 addresses");
    }

    static SyntaxErrorAdvice inJson(JacksonException malformed) {
        if (malformed instanceof UnexpectedEndOfInputException) {
            return at(malformed, "unexpected end of file; add the missing quote, ']' or '}'");
        }
        return at(
                malformed,
                "put names and strings in double quotes, write ':' after each name and ',' between entries, and remove"
                        + " comments and trailing commas");
    }

    private static SyntaxErrorAdvice at(JacksonException malformed, String advice) {
        TokenStreamLocation at = malformed.getLocation();
        return at == null
                ? new SyntaxErrorAdvice(1, 1, advice)
                : new SyntaxErrorAdvice(Math.max(1, at.getLineNr()), Math.max(1, at.getColumnNr()), advice);
    }

    private static SyntaxErrorAdvice forbiddenCharacter(String text, ReaderException unreadable) {
        String before = text.substring(0, Math.min(text.length(), unreadable.getPosition()));
        int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
        return new SyntaxErrorAdvice(
                line,
                before.length() - before.lastIndexOf('\n'),
                String.format(
                        "the character U+%04X is not allowed; remove it, or write it as an escape sequence in double quotes",
                        unreadable.getCodePoint()));
    }

    // The problem mark is where the parser stopped. The context mark is the start of the construct that it could not
    // finish.
    private static SyntaxErrorAdvice at(String text, Mark problem, @Nullable Mark context) {
        List<String> lines = text.lines().toList();
        int found = character(lines, problem);
        int opening = context == null ? ' ' : character(lines, context);
        if (context != null && (opening == '"' || opening == '\'')) {
            return inQuotes(lines, problem, context);
        }
        if (context != null && (opening == '[' || opening == '{')) {
            String closing = opening == '[' ? "]" : "}";
            return errorAt(
                    context,
                    "unclosed bracket; add '" + closing
                            + "', separate the items with ',' and quote those that contain brackets");
        }
        if (found == '\t') {
            return errorAt(problem, "tabs are not allowed; indent with spaces");
        }
        if (found == ':') {
            return errorAt(
                    problem, "unexpected ':'; quote a value that contains one, and indent a key like the line above");
        }
        if (RESERVED_INDICATORS.indexOf(found) >= 0) {
            return errorAt(problem, "an unquoted value cannot start with '" + (char) found + "'; put it in quotes");
        }
        if (context != null && isKeyWithoutValue(lines, context)) {
            return errorAt(context, "the key has no value; write KEY: VALUE");
        }
        return errorAt(
                problem, "check this line and the lines above for wrong indentation, a missing ':' or a missing quote");
    }

    private static SyntaxErrorAdvice inQuotes(List<String> lines, Mark problem, Mark context) {
        boolean escape = problem.getColumn() > 0
                && problem.getLine() < lines.size()
                && lines.get(problem.getLine()).startsWith("\\", problem.getColumn() - 1);
        return escape
                ? errorAt(problem, "unknown escape sequence; write \\\\ for a backslash, or use single quotes")
                : errorAt(context, "unclosed quote; add the closing quote");
    }

    private static boolean isKeyWithoutValue(List<String> lines, Mark context) {
        return context.getLine() < lines.size() && !lines.get(context.getLine()).contains(":");
    }

    private static int character(List<String> lines, Mark mark) {
        if (mark.getLine() >= lines.size()) {
            return ' ';
        }
        String line = lines.get(mark.getLine());
        return IntStream.of(line.codePoints().toArray())
                .skip(mark.getColumn())
                .findFirst()
                .orElse(' ');
    }

    private static SyntaxErrorAdvice errorAt(Mark at, String advice) {
        return new SyntaxErrorAdvice(at.getLine() + 1, at.getColumn() + 1, advice);
    }
}
