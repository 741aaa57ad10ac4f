package dev.pharos.server.api.asset;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.files.Sha256;
import dev.pharos.server.service.asset.SkillFiles;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.spi.BufferBudget;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Builds each archive of a skill once for all its clients, and counts its memory. If the budget is
 * full, the least recently used results are dropped.
 *
 * <p>The class is thread-safe. Calls block while a result is built, because concurrent builds could
 * fill the heap.
 */
public final class SkillCache {
    private static final int HEAP_SHARE = 16;
    private static final int ENTRY_BYTES = 512;

    private final BufferBudget budget;
    private final Map<Key, Entry> bodies = new LinkedHashMap<>();

    /**
     * Kept apart, so that large archives do not push out the digests that the public index needs.
     */
    private final Map<Key, Entry> texts = new LinkedHashMap<>();

    private record Key(AssetName name, String version, String form) {}

    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    private record Entry(String md5, byte[] bytes, BufferBudget.Holding holding) {}

    public SkillCache() {
        this.budget =
                BufferBudget.ofHeap("skill-archives", new Phrase("archives of skills"), HEAP_SHARE);
    }

    public BufferBudget budget() {
        return budget;
    }

    /** Returns a response with a zip file. Each path in the zip file begins with {@code folder}. */
    HttpResponse zip(AssetName name, SkillFiles skill, String folder) {
        return HttpResponse.of(200, "application/zip", archive(name, skill, folder)).ofSharedBody();
    }

    /** Returns a response with all files as JSON. */
    HttpResponse json(AssetName name, SkillFiles skill, Supplier<HttpResponse> build) {
        return HttpResponse.json(200, get(bodies, name, skill, "json", () -> build.get().body()))
                .ofSharedBody();
    }

    /** Returns the SHA-256 of the zip file without a folder. */
    String digest(AssetName name, SkillFiles skill) {
        return text(name, skill, "digest", () -> Sha256.hex(archive(name, skill, "")));
    }

    String description(AssetName name, SkillFiles skill) {
        return text(name, skill, "description", () -> SkillHeader.descriptionOf(skill));
    }

    private byte[] archive(AssetName name, SkillFiles skill, String folder) {
        return get(bodies, name, skill, "zip " + folder, () -> SkillArchive.write(folder, skill));
    }

    private String text(AssetName name, SkillFiles skill, String form, Supplier<String> build) {
        return new String(get(texts, name, skill, form, () -> build.get().getBytes(UTF_8)), UTF_8);
    }

    private synchronized byte[] get(
            Map<Key, Entry> entries,
            AssetName name,
            SkillFiles skill,
            String form,
            Supplier<byte[]> build) {
        Key key = new Key(name, skill.version(), form);
        String md5 = skill.md5();
        Entry known = entries.remove(key);
        if (known != null && known.md5().equals(md5)) {
            entries.put(key, known); // It is now the most recently used entry.
            return known.bytes();
        }
        if (known != null) {
            known.holding().close();
        }
        Entry built = new Entry(md5, build.get(), budget.holding());
        long size = (long) ENTRY_BYTES + built.bytes().length;
        makeRoom(bodies, size);
        makeRoom(texts, size);
        if (!built.holding().resize(size)) {
            throw new FaultException(budget.overload());
        }
        entries.put(key, built);
        return built.bytes();
    }

    private void makeRoom(Map<Key, Entry> entries, long size) {
        Iterator<Entry> oldest = entries.values().iterator();
        while (oldest.hasNext()
                && budget.used() + size > Runtime.getRuntime().maxMemory() / HEAP_SHARE) {
            oldest.next().holding().close();
            oldest.remove();
        }
    }
}
