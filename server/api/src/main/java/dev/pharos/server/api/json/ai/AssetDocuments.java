package dev.pharos.server.api.json.ai;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.Messages;
import dev.pharos.server.service.asset.AssetFormat;
import java.util.Optional;

/** Binds the records of skills and prompts to the JSON that configurations store. */
public final class AssetDocuments implements AssetFormat {
    @Override
    public <T> Optional<T> read(String text, Class<T> type) {
        return Json.read(text, json -> json.as(type));
    }

    @Override
    public String text(Record value) {
        return Messages.mapper().valueToTree(value).toString();
    }
}
