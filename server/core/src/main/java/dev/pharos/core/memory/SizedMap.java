package dev.pharos.core.memory;

import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that adds the memory size of its entries to a total. The size of an entry must not
 * change while the entry is in the map. Not thread-safe.
 */
public final class SizedMap<K extends Comparable<K>, V> {
    private final TreeMap<K, V> entries = new TreeMap<>();
    private final MemoryTotal total;
    private final ToLongBiFunction<K, V> size;

    public SizedMap(MemoryTotal total, ToLongBiFunction<K, V> size) {
        this.total = total;
        this.size = size;
    }

    public @Nullable V get(K key) {
        return entries.get(key);
    }

    public V orElse(K key, V otherwise) {
        V known = entries.get(key);
        return known == null ? otherwise : known;
    }

    public boolean containsKey(K key) {
        return entries.containsKey(key);
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public int size() {
        return entries.size();
    }

    /** Returns a read-only view. */
    public Set<K> keySet() {
        return Collections.unmodifiableSet(entries.keySet());
    }

    /** Returns a read-only view. */
    public Collection<V> values() {
        return Collections.unmodifiableCollection(entries.values());
    }

    /** Returns a copy of the entries. */
    public NavigableMap<K, V> toMap() {
        return new TreeMap<>(entries);
    }

    public void forEach(BiConsumer<K, V> each) {
        entries.forEach(each);
    }

    /** Returns the previous value of the key, or null if the key had no value. */
    public @Nullable V put(K key, V value) {
        total.add(size.applyAsLong(key, value));
        return subtract(key, entries.put(key, value));
    }

    public V computeIfAbsent(K key, Function<K, V> make) {
        V known = entries.get(key);
        if (known != null) {
            return known;
        }
        V made = make.apply(key);
        put(key, made);
        return made;
    }

    /** Returns the previous value of the key, or null if the key had no value. */
    public @Nullable V remove(K key) {
        return subtract(key, entries.remove(key));
    }

    public void clear() {
        entries.forEach((key, value) -> total.add(-size.applyAsLong(key, value)));
        entries.clear();
    }

    private @Nullable V subtract(K key, @Nullable V before) {
        if (before != null) {
            total.add(-size.applyAsLong(key, before));
        }
        return before;
    }
}
