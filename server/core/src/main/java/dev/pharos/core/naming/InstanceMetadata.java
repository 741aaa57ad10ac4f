package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.memory.SharedTexts;
import dev.pharos.core.memory.SharedValues;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The immutable metadata of an instance, sorted by key. To save memory, it is stored in arrays
 * instead of a tree, and instances share equal metadata and equal keys.
 */
final class InstanceMetadata extends AbstractMap<String, String> {
    private static final long SHARED_BYTES_MAX = 1 << 10;
    private static final SharedValues<InstanceMetadata> SHARED = new SharedValues<>();

    private final String[] keys;
    private final String[] values;

    private InstanceMetadata(String[] keys, String[] values) {
        this.keys = keys;
        this.values = values;
    }

    static Map<String, String> copyOf(Map<String, String> map) {
        if (map instanceof InstanceMetadata same) {
            return same;
        }
        if (map.isEmpty()) {
            return Collections.emptyMap();
        }
        String[] keys = map.keySet().toArray(new String[0]);
        Arrays.sort(keys);
        String[] values = new String[keys.length];
        for (int i = 0; i < keys.length; i++) {
            values[i] = SharedTexts.share(Objects.requireNonNull(map.get(keys[i])));
            keys[i] = SharedTexts.share(keys[i]);
        }
        InstanceMetadata copy = new InstanceMetadata(keys, values);
        return MemorySize.of(copy) > SHARED_BYTES_MAX ? copy : SHARED.share(copy);
    }

    @Override
    public @Nullable String get(Object key) {
        int place = key instanceof String text ? Arrays.binarySearch(keys, text) : -1;
        return place < 0 ? null : values[place];
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return keys.length;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, String>> iterator() {
                return new Entries();
            }

            @Override
            public int size() {
                return keys.length;
            }
        };
    }

    private final class Entries implements Iterator<Entry<String, String>> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < keys.length;
        }

        @Override
        public Entry<String, String> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            int place = next++;
            return Map.entry(keys[place], values[place]);
        }
    }
}
