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

    /** Escapes emoji, because the three-byte columns of most Nacos databases cannot store them. */
    @Override
    public String text(Record value) {
        StringBuilder json = new StringBuilder();
        Messages.mapper()
                .valueToTree(value)
                .toString()
                .chars()
                .forEach(
                        c -> {
                            if (Character.isSurrogate((char) c)) {
                                json.append("\\u").append(Integer.toHexString(c));
                            } else {
                                json.append((char) c);
                            }
                        });
        return json.toString();
    }
}
