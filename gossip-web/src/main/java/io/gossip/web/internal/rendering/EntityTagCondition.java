/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.gossip.web.internal.routing.ProblemException;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The entity tags that {@code If-Match} or {@code If-None-Match} names (RFC 9110 §13.1), all lines of the header together.
 * Conditions with dates do not count, for nothing here has a date.
 *
 * @param members of the list as they were sent; what is neither a tag nor an asterisk names nothing
 */
public record EntityTagCondition(List<String> members) {
    public static final String IF_MATCH = "If-Match";
    public static final String IF_NONE_MATCH = "If-None-Match";
    private static final String ANY = "*";
    private static final String WEAK_NEVER_MATCH =
            "; weak tags, W/\"...\", never match in If-Match, only * and the strong tag of an entry do";
    private static final String TAG = "(?:W/)?\"[^\"]*\"";
    private static final Pattern MEMBER = Pattern.compile("\\s*(" + TAG + "|[^,]*)\\s*(?:,|$)");

    /** Those that a request names; none if it has no such header. */
    static EntityTagCondition in(RoutingContext context, String header) {
        List<String> members = new ArrayList<>();
        for (String line : context.request().headers().getAll(header)) {
            Matcher member = MEMBER.matcher(line);
            for (int from = 0; from < line.length(); from = member.end()) {
                member.region(from, line.length()).lookingAt(); // whatever comes, up to the next comma
                members.add(member.group(1).trim());
            }
        }
        members.removeIf(String::isEmpty);
        return new EntityTagCondition(members);
    }

    /**
     * Those of a request that changes something, where a condition that is misread would let through what was not to happen.
     *
     * @throws ProblemException 400 if the header is neither an asterisk nor a list of tags
     */
    public static EntityTagCondition strictlyIn(RoutingContext context, String header) {
        EntityTagCondition named = in(context, header);
        if (!named.members.equals(List.of(ANY)) && !named.members.stream().allMatch(member -> member.matches(TAG))) {
            throw new ProblemException(
                    400, header + " must be * or a list of tags as ETag has them, in quotes, such as \"1-2\"");
        }
        return named;
    }

    /** Whether a reader has what the tag names. */
    public static boolean isKnown(RoutingContext context, EntityTag tag) {
        EntityTagCondition known = in(context, IF_NONE_MATCH);
        return known.haveAny() || known.have(tag);
    }

    /** Whether a reader names what it has, so that it makes sense to wait for something else. */
    public static boolean isNamed(RoutingContext context, EntityTag tag) {
        return in(context, IF_NONE_MATCH).have(tag);
    }

    /**
     * Checks {@code If-Match}.
     *
     * @throws ProblemException 412 if the header does not name it, compared strongly; 400 if it is malformed
     */
    public static void requireMatch(RoutingContext context, EntityTag present) {
        if (context.request().headers().contains(IF_MATCH)) {
            EntityTagCondition wanted = strictlyIn(context, IF_MATCH);
            if (!wanted.haveAny() && !wanted.haveStrongly(present)) {
                throw new ProblemException(412, "If-Match does not name what is there now");
            }
        }
    }

    /**
     * Checks {@code If-Match} and {@code If-None-Match} of a request that changes something.
     *
     * @throws ProblemException 412 if one of them does not hold; 400 if one is malformed
     */
    public static void requireForChange(RoutingContext context, EntityTag present) {
        requireMatch(context, present);
        EntityTagCondition unwanted = strictlyIn(context, IF_NONE_MATCH);
        if (unwanted.haveAny() || unwanted.have(present)) {
            throw new ProblemException(412, "If-None-Match names what is there now");
        }
    }

    /**
     * Says why a condition does not hold where that lies in the kind of a tag: what is compressed on its way, and lists, have weak
     * ones.
     *
     * @param problem of any status; only 412 is about conditions
     */
    public static ProblemException explained(RoutingContext context, ProblemException problem) {
        boolean unmet = problem.status() == 412;
        return unmet && in(context, IF_MATCH).members.stream().anyMatch(member -> !new EntityTag(member).isStrong())
                ? new ProblemException(412, problem.detail() + WEAK_NEVER_MATCH)
                : problem;
    }

    /** Whether there is an asterisk, for whatever there is. */
    public boolean haveAny() {
        return members.contains(ANY);
    }

    /** The same, each as if it were strong. */
    public EntityTagCondition weakly() {
        return new EntityTagCondition(
                members.stream().map(member -> new EntityTag(member).opaque()).toList());
    }

    /** The versions of those that are strong tags of entries of one generation, unsigned. */
    public Set<Long> entryVersions(long generation) {
        return members.stream()
                .map(member -> new EntityTag(member).entryVersion(generation))
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    /** Whether the tag is among them, compared weakly. */
    boolean have(EntityTag tag) {
        return weakly().members.contains(tag.opaque());
    }

    /** Whether the tag is among them, compared strongly. */
    boolean haveStrongly(EntityTag tag) {
        return tag.isStrong() && members.contains(tag.text());
    }
}
