package dev.pharos.server.api.json;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a small JSON object, in one array. Most requests consist of such objects, and a
 * hash table would take four times the memory.
 */
final class FewMembers extends AbstractMap<String, @Nullable Object> {
    /** With more fields, a hash table is faster than a scan. */
    static final int SIZE_MAX = 16;

    /** Each name is followed by its value. */
    private @Nullable Object[] fields = new Object[SIZE_MAX];

    private int end;

    @Override
    public int size() {
        return end / 2;
    }

    @Override
    public @Nullable Object get(Object name) {
        int at = indexOf(name);
        return at == end ? null : fields[at + 1];
    }

    @Override
    public @Nullable Object put(String name, @Nullable Object value) {
        int at = indexOf(name);
        if (at == fields.length) {
            fields = Arrays.copyOf(fields, 2 * at);
        }
        Object former = fields[at + 1];
        fields[at] = name;
        fields[at + 1] = value;
        end = Math.max(end, at + 2);
        return former;
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super @Nullable Object> action) {
        for (int at = 0; at < end; at += 2) {
            action.accept(String.valueOf(fields[at]), fields[at + 1]);
        }
    }

    /** Returns an unmodifiable copy. */
    @Override
    public Set<Entry<String, @Nullable Object>> entrySet() {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>();
        forEach(copy::put);
        return Collections.unmodifiableSet(copy.entrySet());
    }

    /** Returns the position of a name, or the end if the name is missing. */
    private int indexOf(Object name) {
        int hash = name.hashCode();
        int at = 0;
        while (at < end && !(Objects.hashCode(fields[at]) == hash && name.equals(fields[at]))) {
            at += 2;
        }
        return at;
    }
}
