/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of changing the options of a running component. Options have their JSON names and appear in JSON order. An
 * unchanged option is in neither list.
 *
 * @param applied the options whose new values are in effect; unmodifiable
 * @param needRestart the options that keep their old values until a restart; unmodifiable
 */
public record Reconfiguration(List<String> applied, List<String> needRestart) {
    /** The result of a call that changed nothing. */
    public static final Reconfiguration NOTHING = new Reconfiguration(List.of(), List.of());

    public Reconfiguration {
        applied = List.copyOf(applied);
        needRestart = List.copyOf(needRestart);
    }

    /**
     * Qualifies all names, for options that are nested in other options.
     *
     * @param name the name of the nested object
     * @return a result in which each name has the prefix {@code name.}
     */
    public Reconfiguration under(String name) {
        return new Reconfiguration(
                applied.stream().map(option -> name + "." + option).toList(),
                needRestart.stream().map(option -> name + "." + option).toList());
    }

    /**
     * Removes one option from the result.
     *
     * @param option the name of the option
     * @return a result with all other names
     */
    public Reconfiguration without(String option) {
        return new Reconfiguration(
                applied.stream().filter(name -> !name.equals(option)).toList(),
                needRestart.stream().filter(name -> !name.equals(option)).toList());
    }

    /**
     * Combines two results.
     *
     * @param other the result for another component
     * @return the options of this result, followed by those of the other
     */
    public Reconfiguration and(Reconfiguration other) {
        List<String> allApplied = new ArrayList<>(applied);
        allApplied.addAll(other.applied);
        List<String> allNeedRestart = new ArrayList<>(needRestart);
        allNeedRestart.addAll(other.needRestart);
        return new Reconfiguration(allApplied, allNeedRestart);
    }
}
