package dev.pharos.server.cluster.codec;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.GrayRelease.AddressRule;
import dev.pharos.core.config.GrayRelease.TagRule;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Map;
import java.util.SortedMap;

/**
 * Binary format of the parts of configurations. Every publication and every start uses these
 * fields, so the code that reads and writes them is written by hand for speed.
 */
public final class ConfigFields {
    public static final Format<ConfigKey> KEY = Format.of(ConfigFields::key, ConfigFields::key);
    public static final Format<Namespace> NAMESPACE =
            Formats.WORD.convert(Namespace::ofId, Namespace::id);
    static final Format<ConfigContent> CONTENT =
            Format.of(ConfigFields::content, ConfigFields::content);
    static final Format<ConfigMetadata> METADATA =
            Format.of(ConfigFields::metadata, ConfigFields::metadata);
    static final Format<Author> AUTHOR = Format.of(ConfigFields::author, ConfigFields::author);
    static final Format<AuditStamp> STAMP = Format.of(ConfigFields::stamp, ConfigFields::stamp);
    static final Format<GrayRelease.Rule> RULE = rules();

    private ConfigFields() {}

    static void key(ByteWriter out, ConfigKey key) {
        out.text(key.namespace().id());
        out.text(key.group());
        out.text(key.dataId());
    }

    static ConfigKey key(ByteReader in) {
        return new ConfigKey(Namespace.ofId(in.word()), in.word(), in.text());
    }

    static void content(ByteWriter out, ConfigContent content) {
        out.text(content.text());
        out.text(content.md5());
        out.text(content.type());
        out.text(content.encryptedKey());
    }

    static ConfigContent content(ByteReader in) {
        int utf8Bytes = in.nextSize();
        return ConfigContent.withLength(in.text(), utf8Bytes, in.text(), in.word(), in.word());
    }

    static void metadata(ByteWriter out, ConfigMetadata metadata) {
        out.optional(metadata.app(), ByteWriter::text);
        out.optional(metadata.tags(), (o, tags) -> o.each(tags, ByteWriter::text));
        out.optional(metadata.desc(), ByteWriter::text);
        out.optional(metadata.use(), ByteWriter::text);
        out.optional(metadata.effect(), ByteWriter::text);
        out.optional(metadata.schema(), ByteWriter::text);
    }

    static ConfigMetadata metadata(ByteReader in) {
        var metadata =
                new ConfigMetadata(
                        in.optional(ByteReader::word),
                        in.optional(tags -> tags.each(ByteReader::word)),
                        in.optional(ByteReader::text),
                        in.optional(ByteReader::text),
                        in.optional(ByteReader::text),
                        in.optional(ByteReader::text));
        return metadata.equals(ConfigMetadata.NONE) ? ConfigMetadata.NONE : metadata;
    }

    static void author(ByteWriter out, Author author) {
        out.text(author.user());
        out.text(author.addresses());
    }

    static Author author(ByteReader in) {
        return new Author(in.word(), in.word());
    }

    static void stamp(ByteWriter out, AuditStamp auditStamp) {
        author(out, auditStamp.author());
        out.int64(auditStamp.atMillis());
    }

    static AuditStamp stamp(ByteReader in) {
        return new AuditStamp(author(in), in.int64());
    }

    private static Format<GrayRelease.Rule> rules() {
        Variants<GrayRelease.Rule> rules = new Variants<>("a gray rule of the unknown kind");
        rules.add(1, AddressRule.class, io -> new AddressRule(io.text(AddressRule::ips)));
        rules.add(2, TagRule.class, io -> new TagRule(io.word(TagRule::tag)));
        return rules.format();
    }

    public static void md5s(ByteWriter out, Map<ConfigKey, String> md5s) {
        out.map(md5s, ConfigFields::key, ByteWriter::text);
    }

    public static SortedMap<ConfigKey, String> md5s(ByteReader in) {
        return in.map(ConfigFields::key, ByteReader::text);
    }
}
