/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.LastResult;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The entity tags in all lines of an {@code If-Match} or {@code If-None-Match} header (RFC 9110 §13.1). Date conditions
 * are ignored, because no resource has a modification date.
 *
 * @param tags the list elements, without the suffix of a compressing proxy; one that is neither a tag nor {@code *} matches nothing
 */
public record EntityTagCondition(List<String> tags) {
    public static final String IF_MATCH = "If-Match";
    public static final String IF_NONE_MATCH = "If-None-Match";
    private static final String ANY = "*";
    private static final String WEAK_TAG_HINT =
            "; weak tags (W/\"...\") never match in If-Match, so use * or the strong tag of an entry";
    private static final String TAG = "(?:W/)?\"[^\"]*\"";
    private static final Pattern ELEMENT = Pattern.compile("\\s*(" + TAG + "|[^,]*)\\s*(?:,|$)");

    /** Apache appends these to the tag of a response that it compresses, and leaves them in the conditions that it forwards. */
    private static final List<String> CODINGS = List.of("-gzip\"", "-br\"");

    private static final EntityTagCondition ABSENT = new EntityTagCondition(List.of());
    private static final LastResult<List<String>, EntityTagCondition> PARSED =
            new LastResult<>(EntityTagCondition::parse);

    /** Parses a header leniently. The result is empty if the header is absent. */
    static EntityTagCondition parse(RoutingContext context, String header) {
        MultiMap headers = context.request().headers();
        return headers.contains(header) ? PARSED.of(List.copyOf(headers.getAll(header))) : ABSENT;
    }

    private static EntityTagCondition parse(List<String> lines) {
        List<String> tags = new ArrayList<>();
        for (String line : lines) {
            Matcher element = ELEMENT.matcher(line);
            for (int from = 0; from < line.length(); from = element.end()) {
                element.region(from, line.length()).lookingAt(); // always matches, up to the next comma
                tags.add(withoutCoding(element.group(1).trim()));
            }
        }
        tags.removeIf(String::isEmpty);
        return new EntityTagCondition(List.copyOf(tags));
    }

    private static String withoutCoding(String tag) {
        for (String suffix : CODINGS) {
            if (tag.endsWith(suffix)) {
                return tag.substring(0, tag.length() - suffix.length()) + '"';
            }
        }
        return tag;
    }

    /**
     * Parses a header strictly, because a misread condition could allow an unintended write.
     *
     * @throws HttpProblemException 400 if the header is neither {@code *} nor a list of tags
     */
    public static EntityTagCondition parseStrictly(RoutingContext context, String header) {
        EntityTagCondition condition = parse(context, header);
        if (!condition.tags.isEmpty()
                && !condition.tags.equals(List.of(ANY))
                && !condition.tags.stream().allMatch(element -> element.matches(TAG))) {
            throw new HttpProblemException(
                    400, header + " must be * or a list of entity tags in quotes, such as \"1-2\"");
        }
        return condition;
    }

    /** Returns whether {@code If-None-Match} contains the tag or {@code *}. */
    public static boolean isNotModified(RoutingContext context, EntityTag tag) {
        EntityTagCondition ifNoneMatch = parse(context, IF_NONE_MATCH);
        return ifNoneMatch.hasWildcard() || ifNoneMatch.matchesWeakly(tag);
    }

    /** Returns whether {@code If-None-Match} contains the tag itself, which long polling requires. */
    public static boolean listsTag(RoutingContext context, EntityTag tag) {
        return parse(context, IF_NONE_MATCH).matchesWeakly(tag);
    }

    /**
     * Checks {@code If-Match}.
     *
     * @throws HttpProblemException 412 if no tag matches under strong comparison, or 400 if the header is malformed
     */
    public static void requireMatch(RoutingContext context, EntityTag current) {
        if (context.request().headers().contains(IF_MATCH)) {
            EntityTagCondition ifMatch = parseStrictly(context, IF_MATCH);
            if (!ifMatch.hasWildcard() && !ifMatch.matchesStrongly(current)) {
                throw new HttpProblemException(
                        412,
                        "If-Match does not match the current ETag; read the resource again, and retry with its ETag");
            }
        }
    }

    /**
     * Checks {@code If-Match} and {@code If-None-Match} for a write.
     *
     * @throws HttpProblemException 412 if a condition fails, or 400 if one is malformed
     */
    public static void requireForChange(RoutingContext context, EntityTag current) {
        requireMatch(context, current);
        EntityTagCondition ifNoneMatch = parseStrictly(context, IF_NONE_MATCH);
        if (ifNoneMatch.hasWildcard() || ifNoneMatch.matchesWeakly(current)) {
            throw new HttpProblemException(
                    412,
                    "If-None-Match matches the current ETag, so nothing was changed; omit the header to write unconditionally");
        }
    }

    /**
     * Adds a hint to a 412 if {@code If-Match} contains a weak tag. Lists have weak tags, and compressing proxies
     * weaken strong ones.
     *
     * @param problem any problem; other statuses are returned unchanged
     */
    public static HttpProblemException withWeakTagHint(RoutingContext context, HttpProblemException problem) {
        boolean unmet = problem.status() == 412;
        return unmet && parse(context, IF_MATCH).tags.stream().anyMatch(element -> !new EntityTag(element).isStrong())
                ? new HttpProblemException(412, problem.detail() + WEAK_TAG_HINT)
                : problem;
    }

    /** Returns whether the list contains {@code *}. */
    public boolean hasWildcard() {
        return tags.contains(ANY);
    }

    /** Returns the same tags without their weakness prefixes. */
    public EntityTagCondition withoutWeakPrefixes() {
        return new EntityTagCondition(
                tags.stream().map(element -> new EntityTag(element).opaque()).toList());
    }

    /** Returns the unsigned versions in the strong entry tags of the given generation. */
    public Set<Long> entryVersions(long generation) {
        return tags.stream()
                .map(element -> new EntityTag(element).entryVersion(generation))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    /** Returns whether the list contains the tag under weak comparison. */
    boolean matchesWeakly(EntityTag tag) {
        for (String element : tags) {
            if (new EntityTag(element).equalsWeakly(tag)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the list contains the tag under strong comparison. */
    boolean matchesStrongly(EntityTag tag) {
        return tag.isStrong() && tags.contains(tag.text());
    }
}
