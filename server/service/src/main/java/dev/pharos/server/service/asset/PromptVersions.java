package dev.pharos.server.service.asset;

import dev.pharos.core.config.Configuration;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.versioned.VersionStore.Document;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;

/**
 * Reads the versions of prompts. Nacos stores the latest version twice, and this class decides
 * which copy counts.
 */
record PromptVersions(AssetStore assets) {
    /** Returns a version of a prompt, with the md5 of its current fields. */
    Prompt prompt(Caller caller, AssetName name, String version) {
        Document document = promptDocument(caller, name, version);
        return assets.parse(document, Prompt.class)
                .orElseThrow(() -> AssetStore.damaged(document.key()))
                .summed(assets.format());
    }

    /** Returns the latest version of a prompt, with the md5 of its current fields. */
    Optional<Prompt> latestPrompt(Caller caller, AssetName name) {
        Document latest = assets.store().read(caller, name.published());
        return assets.parse(latest, Prompt.class)
                .map(
                        copy ->
                                editedFile(name, AssetStore.require(latest), copy)
                                        .flatMap(file -> assets.parse(file, Prompt.class))
                                        .orElse(copy)
                                        .summed(assets.format()));
    }

    String text(Caller caller, AssetName name, String version) {
        return AssetStore.require(promptDocument(caller, name, version)).content().text();
    }

    private Document promptDocument(Caller caller, AssetName name, String version) {
        Document latest = assets.store().read(caller, name.published());
        return assets.parse(latest, Prompt.class)
                .filter(copy -> copy.version().equals(version))
                .map(copy -> editedFile(name, AssetStore.require(latest), copy).orElse(latest))
                .orElseGet(() -> assets.store().read(caller, name.file(version, Prompt.FILE)));
    }

    /**
     * Returns the file of the latest version, if it has a valid edit that NAME.json lacks. The
     * latest version is stored in both places, and a tool may edit either place. A caller who may
     * read NAME.json needs no permission for the file.
     */
    private Optional<Document> editedFile(AssetName name, Configuration latest, Prompt copy) {
        return assets.store()
                .configs()
                .internal()
                .stored()
                .formal(name.file(copy.version(), Prompt.FILE))
                .filter(file -> !file.content().md5().equals(latest.content().md5()))
                .filter(file -> isEditedLater(file, latest, copy))
                .map(file -> new Document(file.key(), Optional.of(file)));
    }

    /**
     * An outdated md5 shows an edit. The times decide only if the md5s do not, because a copy gets
     * new times.
     */
    private boolean isEditedLater(Configuration file, Configuration latest, Prompt copy) {
        return assets.format()
                .read(file.content().text(), Prompt.class)
                .map(this::isEdited)
                .map(
                        isFileEdited ->
                                isFileEdited != isEdited(copy)
                                        ? isFileEdited
                                        : file.modified().atMillis()
                                                >= latest.modified().atMillis())
                .orElse(false);
    }

    private boolean isEdited(Prompt stored) {
        return !stored.summed(assets.format()).equals(stored);
    }

    /**
     * Copies an edit of NAME.json to the file of its version, before another version replaces
     * NAME.json.
     */
    Optional<ConfigEdit> savedEdit(Caller caller, AssetName name, String version) {
        Document file = assets.store().read(caller, name.file(version, Prompt.FILE));
        return promptDocument(caller, name, version)
                .text()
                .filter(text -> !file.text().equals(Optional.of(text)))
                .map(text -> file.put(text, "text", name.name(), List.of(AssetStore.COMPLETE_TAG)));
    }
}
