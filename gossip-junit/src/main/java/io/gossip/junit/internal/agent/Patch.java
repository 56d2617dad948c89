/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.agent;

import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;

/** A change to the code of methods. It adds no branch, field or method, so it needs no new frames and applies to loaded classes. */
interface Patch {
    /** {@return whether the class with this internal name may be changed} */
    boolean covers(String className, @Nullable ProtectionDomain domain);

    /** {@return texts of which a class file contains at least one if it needs the change} Searching is cheaper than parsing. */
    List<String> markers();

    /** {@return the visitor that changes a method} */
    MethodVisitor rewrite(String method, MethodVisitor next);
}
