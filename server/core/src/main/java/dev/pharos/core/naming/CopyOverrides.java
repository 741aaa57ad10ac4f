package dev.pharos.core.naming;

import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Notes in the override of a copy which link has made the copy, and which values the copy had
 * before the edit. A starting link can then tell an edit from a change of the original, and from
 * the override of an earlier instance.
 *
 * <p>The note is stored under {@link CopyMark#LINK_KEY}, because every release hides that entry of
 * an override from clients.
 */
public final class CopyOverrides {
    private CopyOverrides() {}

    /**
     * Adds the note to the edit of a copy. For any other instance, removes the note of an earlier
     * copy.
     *
     * @param listed the instance that the command edits
     * @param before the current override of its address
     */
    public static AdjustOverride noted(
            AdjustOverride command, Instance listed, InstanceOverride before) {
        String link = CopyMark.linkOf(listed);
        if (link.isEmpty() && !before.metadata().containsKey(CopyMark.LINK_KEY)) {
            return command;
        }
        NavigableMap<String, String> metadata = new TreeMap<>();
        if (link.isEmpty()) {
            metadata.putAll(CopyMark.withoutLinkMark(command.metadata().orElse(before.metadata())));
            metadata.remove(CopyMark.VALUES_KEY);
        } else {
            command.metadata().ifPresent(metadata::putAll);
            Instance first = unedited(listed, before).orElse(listed);
            metadata.put(CopyMark.LINK_KEY, link + " " + CopyMark.valuesOf(first));
            // Also stores VALUES_KEY, because a link in another cluster cannot read the note.
            String written = listed.metadata().get(CopyMark.VALUES_KEY);
            String edited = CopyMark.valuesOf(command.applyTo(before).applyTo(listed));
            if (written != null && !written.equals(edited)) {
                metadata.putIfAbsent(CopyMark.VALUES_KEY, written);
            }
        }
        return new AdjustOverride(
                command.service(),
                command.target(),
                command.enabled(),
                command.weight(),
                Optional.of(metadata),
                command.shortLived());
    }

    /** Returns the id of the link whose copy was edited, or an empty string if there is no note. */
    public static String linkOf(InstanceOverride override) {
        return note(override).split(" ", -1)[0];
    }

    /**
     * Returns a copy with the values that the override has replaced, if the override notes them.
     */
    public static Optional<Instance> unedited(Instance copy, InstanceOverride override) {
        String prefix = CopyMark.linkOf(copy) + " ";
        return Optional.of(note(override))
                .filter(note -> note.startsWith(prefix))
                .flatMap(note -> CopyMark.withValues(copy, note.substring(prefix.length())))
                .map(one -> override.weight().isPresent() ? one : one.withWeight(copy.weight()))
                .map(one -> override.enabled().isPresent() ? one : one.withEnabled(copy.enabled()));
    }

    private static String note(InstanceOverride override) {
        return override.metadata().getOrDefault(CopyMark.LINK_KEY, "");
    }
}
