package dev.pharos.core.memory;

import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted map. A modified copy shares all tree nodes with the original, except the
 * nodes on the path to the changed key. So a change takes O(log n) time and memory.
 *
 * <p>The map is a weight-balanced tree. The balance parameters come from Hirai and Yamamoto,
 * "Balancing weight-balanced trees", 2011.
 */
public final class ImmutableTreeMap<K extends Comparable<? super K>, V> {
    /** Maximum ratio between the sizes of the two subtrees of a node. */
    private static final int DELTA = 3;

    /**
     * Decides between a single and a double rotation when a node is rebalanced. A double rotation
     * is used if {@code size(inner grandchild) >= RATIO * size(outer grandchild)}.
     */
    private static final int RATIO = 2;

    private static final ImmutableTreeMap<String, Object> EMPTY = new ImmutableTreeMap<>(null);

    private final @Nullable Node<K, V> root;

    /**
     * A node of the tree. Nodes are compared by identity, because copies of a map share their
     * unchanged nodes.
     */
    private static final class Node<K, V> {
        private final K key;
        private final V value;
        private final @Nullable Node<K, V> left;
        private final @Nullable Node<K, V> right;
        private final int size;

        Node(K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
            this.key = key;
            this.value = value;
            this.left = left;
            this.right = right;
            this.size = ImmutableTreeMap.size(left) + ImmutableTreeMap.size(right) + 1;
        }

        /** Returns a node with the same entry and with other children. */
        Node<K, V> with(@Nullable Node<K, V> less, @Nullable Node<K, V> more) {
            return new Node<>(key, value, less, more);
        }
    }

    private ImmutableTreeMap(@Nullable Node<K, V> root) {
        this.root = root;
    }

    @SuppressWarnings("unchecked") // the empty map has no keys or values
    public static <K extends Comparable<? super K>, V> ImmutableTreeMap<K, V> empty() {
        return (ImmutableTreeMap<K, V>) EMPTY;
    }

    public int size() {
        return size(root);
    }

    public boolean isEmpty() {
        return root == null;
    }

    public Optional<V> get(K key) {
        Node<K, V> current = root;
        while (current != null) {
            int order = key.compareTo(current.key);
            if (order == 0) {
                return Optional.of(current.value);
            }
            current = order < 0 ? current.left : current.right;
        }
        return Optional.empty();
    }

    /** Returns the value of the least key that is greater than or equal to {@code key}. */
    public Optional<V> ceiling(K key) {
        Node<K, V> found = null;
        Node<K, V> current = root;
        while (current != null) {
            if (key.compareTo(current.key) > 0) {
                current = current.right;
            } else {
                found = current;
                current = current.left;
            }
        }
        return found == null ? Optional.empty() : Optional.of(found.value);
    }

    /** Returns a copy in which the key has this value. */
    public ImmutableTreeMap<K, V> with(K key, V value) {
        return new ImmutableTreeMap<>(put(root, key, value));
    }

    /** Returns a copy without the key, or this map if it has no such key. */
    public ImmutableTreeMap<K, V> without(K key) {
        Node<K, V> left = remove(root, key);
        return left == root ? this : new ImmutableTreeMap<>(left);
    }

    /** Returns the values in the order of their keys. Access by index takes O(log n). */
    public List<V> values() {
        return new Values<>(root);
    }

    /**
     * Reports the entries that differ between two maps. Calls {@code before} with each entry of
     * this map that is missing or different in {@code other}. Calls {@code after} with each entry
     * of {@code other} that is missing or different in this map. Shared subtrees are skipped, so
     * each difference costs O(log n).
     */
    public void compare(
            ImmutableTreeMap<K, V> other, BiConsumer<K, V> before, BiConsumer<K, V> after) {
        compare(root, other.root, before, after);
    }

    /** Compares two maps in constant time. False means that they may differ. */
    public boolean isKnownSame(ImmutableTreeMap<K, V> other) {
        return root == other.root;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ImmutableTreeMap<?, ?> map
                && (root == map.root || entries().equals(map.entries()));
    }

    @Override
    public int hashCode() {
        return entries().hashCode();
    }

    private List<Map.Entry<K, V>> entries() {
        List<Map.Entry<K, V>> all = new ArrayList<>();
        each(root, (key, value) -> all.add(Map.entry(key, value)));
        return all;
    }

    private static int size(@Nullable Node<?, ?> node) {
        return node == null ? 0 : node.size;
    }

    private static <K extends Comparable<? super K>, V> Node<K, V> put(
            @Nullable Node<K, V> node, K key, V value) {
        if (node == null) {
            return new Node<>(key, value, null, null);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return new Node<>(node.key, value, node.left, node.right);
        }
        return order < 0
                ? balanced(node, put(node.left, key, value), node.right)
                : balanced(node, node.left, put(node.right, key, value));
    }

    private static <K extends Comparable<? super K>, V> @Nullable Node<K, V> remove(
            @Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return joined(node.left, node.right);
        }
        Node<K, V> side = order < 0 ? node.left : node.right;
        Node<K, V> left = remove(side, key);
        if (left == side) {
            return node;
        }
        return order < 0 ? balanced(node, left, node.right) : balanced(node, node.left, left);
    }

    private static <K, V> @Nullable Node<K, V> joined(
            @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (left == null) {
            return right;
        }
        if (right == null) {
            return left;
        }
        Node<K, V> first = first(right);
        return balanced(first, left, withoutFirst(right));
    }

    private static <K, V> Node<K, V> first(Node<K, V> node) {
        Node<K, V> current = node;
        while (current.left != null) {
            current = current.left;
        }
        return current;
    }

    private static <K, V> @Nullable Node<K, V> withoutFirst(Node<K, V> node) {
        return node.left == null ? node.right : balanced(node, withoutFirst(node.left), node.right);
    }

    /**
     * Builds a balanced tree from two subtrees and the entry of {@code middle}. Call this after one
     * entry has been added to or removed from one subtree.
     */
    private static <K, V> Node<K, V> balanced(
            Node<K, V> middle, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        int lefts = size(left);
        int rights = size(right);
        if (lefts + rights > 1) {
            if (right != null && rights > DELTA * lefts) {
                return rotatedLeft(middle, left, right);
            }
            if (left != null && lefts > DELTA * rights) {
                return rotatedRight(middle, left, right);
            }
        }
        return middle.with(left, right);
    }

    private static <K, V> Node<K, V> rotatedLeft(
            Node<K, V> middle, @Nullable Node<K, V> left, Node<K, V> right) {
        Node<K, V> inner = right.left;
        if (inner == null || inner.size < RATIO * size(right.right)) {
            return right.with(middle.with(left, inner), right.right);
        }
        return inner.with(middle.with(left, inner.left), right.with(inner.right, right.right));
    }

    private static <K, V> Node<K, V> rotatedRight(
            Node<K, V> middle, Node<K, V> left, @Nullable Node<K, V> right) {
        Node<K, V> inner = left.right;
        if (inner == null || inner.size < RATIO * size(left.left)) {
            return left.with(left.left, middle.with(inner, right));
        }
        return inner.with(left.with(left.left, inner.left), middle.with(inner.right, right));
    }

    private static <K extends Comparable<? super K>, V> void compare(
            @Nullable Node<K, V> one,
            @Nullable Node<K, V> other,
            BiConsumer<K, V> before,
            BiConsumer<K, V> after) {
        if (one == other) {
            return;
        }
        if (one == null) {
            each(other, after);
            return;
        }
        if (other == null) {
            each(one, before);
            return;
        }
        Split<K, V> split = split(other, one.key);
        compare(one.left, split.less, before, after);
        if (split.same == null || !split.same.value.equals(one.value)) {
            before.accept(one.key, one.value);
            if (split.same != null) {
                after.accept(split.same.key, split.same.value);
            }
        }
        compare(one.right, split.more, before, after);
    }

    private static <K, V> void each(@Nullable Node<K, V> node, BiConsumer<K, V> entry) {
        if (node != null) {
            each(node.left, entry);
            entry.accept(node.key, node.value);
            each(node.right, entry);
        }
    }

    /** The result of splitting a tree at a key. The parts are not balanced. */
    private record Split<K, V>(
            @Nullable Node<K, V> less, @Nullable Node<K, V> same, @Nullable Node<K, V> more) {}

    private static <K extends Comparable<? super K>, V> Split<K, V> split(
            @Nullable Node<K, V> node, K key) {
        if (node == null) {
            return new Split<>(null, null, null);
        }
        int order = key.compareTo(node.key);
        if (order == 0) {
            return new Split<>(node.left, node, node.right);
        }
        if (order < 0) {
            Split<K, V> left = split(node.left, key);
            return new Split<>(left.less, left.same, node.with(left.more, node.right));
        }
        Split<K, V> right = split(node.right, key);
        return new Split<>(node.with(node.left, right.less), right.same, right.more);
    }

    private static final class Values<K, V> extends AbstractList<V> {
        private final @Nullable Node<K, V> root;

        Values(@Nullable Node<K, V> root) {
            this.root = root;
        }

        @Override
        public int size() {
            return ImmutableTreeMap.size(root);
        }

        @Override
        public V get(int index) {
            int left = index;
            Node<K, V> current = root;
            while (current != null) {
                int before = ImmutableTreeMap.size(current.left);
                if (left == before) {
                    return current.value;
                }
                if (left < before) {
                    current = current.left;
                } else {
                    left -= before + 1;
                    current = current.right;
                }
            }
            throw new IndexOutOfBoundsException(index);
        }

        @Override
        public Iterator<V> iterator() {
            return new Walk<>(root);
        }
    }

    private static final class Walk<K, V> implements Iterator<V> {
        private final Deque<Node<K, V>> path = new ArrayDeque<>();

        Walk(@Nullable Node<K, V> root) {
            descend(root);
        }

        private void descend(@Nullable Node<K, V> from) {
            for (Node<K, V> current = from; current != null; current = current.left) {
                path.push(current);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public V next() {
            Node<K, V> current = path.pop();
            descend(current.right);
            return current.value;
        }
    }
}
