/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from names to values, as an AVL tree. A change copies only the path to its name. Other members choose
 * the names, so no cost depends on their hash codes.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class ImmutableNameTree<V> {
    private record Node<V>(
            String name,
            V value,
            @Nullable Node<V> left,
            @Nullable Node<V> right,
            int height) {
        /** {@return this entry with other subtrees} */
        Node<V> over(@Nullable Node<V> newLeft, @Nullable Node<V> newRight) {
            return new Node<>(name, value, newLeft, newRight, 1 + Math.max(heightOf(newLeft), heightOf(newRight)));
        }
    }

    private final @Nullable Node<V> root;

    /** Creates an empty tree. */
    public ImmutableNameTree() {
        this(null);
    }

    private ImmutableNameTree(@Nullable Node<V> root) {
        this.root = root;
    }

    public V getOrDefault(String name, V absent) {
        Node<V> node = root;
        while (node != null) {
            int order = name.compareTo(node.name());
            if (order == 0) {
                return node.value();
            }
            node = order < 0 ? node.left() : node.right();
        }
        return absent;
    }

    public ImmutableNameTree<V> with(String name, V value) {
        return new ImmutableNameTree<>(put(root, name, value));
    }

    public ImmutableNameTree<V> without(String name) {
        return new ImmutableNameTree<>(remove(root, name));
    }

    /** Visits the entries in the natural order of their names. */
    public void forEach(BiConsumer<String, V> visitor) {
        visit(root, visitor);
    }

    int height() {
        return heightOf(root);
    }

    private static <V> void visit(@Nullable Node<V> node, BiConsumer<String, V> visitor) {
        if (node != null) {
            visit(node.left(), visitor);
            visitor.accept(node.name(), node.value());
            visit(node.right(), visitor);
        }
    }

    private static <V> Node<V> put(@Nullable Node<V> node, String name, V value) {
        if (node == null) {
            return new Node<>(name, value, null, null, 1);
        }
        int order = name.compareTo(node.name());
        if (order == 0) {
            return new Node<>(node.name(), value, node.left(), node.right(), node.height());
        }
        return order < 0
                ? balanced(node, put(node.left(), name, value), node.right())
                : balanced(node, node.left(), put(node.right(), name, value));
    }

    private static <V> @Nullable Node<V> remove(@Nullable Node<V> node, String name) {
        if (node == null) {
            return null;
        }
        Node<V> left = node.left();
        Node<V> right = node.right();
        int order = name.compareTo(node.name());
        if (order != 0) {
            return order < 0 ? balanced(node, remove(left, name), right) : balanced(node, left, remove(right, name));
        }
        if (right == null) {
            return left;
        }
        Node<V> successor = first(right);
        return balanced(successor, left, remove(right, successor.name()));
    }

    private static <V> Node<V> first(Node<V> node) {
        Node<V> left = node.left();
        return left == null ? node : first(left);
    }

    /** Joins an entry with two subtrees whose heights differ by at most two. */
    private static <V> Node<V> balanced(Node<V> entry, @Nullable Node<V> left, @Nullable Node<V> right) {
        if (left != null && left.height() > heightOf(right) + 1) {
            Node<V> inner = left.right();
            return inner != null && inner.height() > heightOf(left.left())
                    ? inner.over(left.over(left.left(), inner.left()), entry.over(inner.right(), right))
                    : left.over(left.left(), entry.over(inner, right));
        }
        if (right != null && right.height() > heightOf(left) + 1) {
            Node<V> inner = right.left();
            return inner != null && inner.height() > heightOf(right.right())
                    ? inner.over(entry.over(left, inner.left()), right.over(inner.right(), right.right()))
                    : right.over(entry.over(left, inner), right.right());
        }
        return entry.over(left, right);
    }

    private static int heightOf(@Nullable Node<?> node) {
        return node == null ? 0 : node.height();
    }
}
