package dev.pharos.core.webhook;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * A receiver of events, as configured by an administrator.
 *
 * @param url the URL, which must be kept secret because chat services put their token into it
 * @param secret the key that signs the messages, or an empty string for no signature
 * @param namespaces the namespaces whose events the webhook gets, or an empty list for all
 *     namespaces. Events about problems of the server belong to no namespace, so this filter does
 *     not apply to them.
 */
public record Webhook(
        String name,
        String url,
        Format format,
        String secret,
        List<WebhookEvent.Kind> kinds,
        List<Namespace> namespaces,
        Language language) {
    /** The format of the messages. Formats are stored by name, so do not rename them. */
    public enum Format {
        JSON,
        DINGTALK,
        FEISHU,
        WECOM,
        SLACK
    }

    /** The language of the message texts. Languages are stored by name, so do not rename them. */
    public enum Language {
        EN,
        ZH
    }

    public Webhook {
        kinds = kinds.stream().distinct().sorted().toList();
        namespaces = namespaces.stream().distinct().sorted().toList();
    }

    public boolean wants(WebhookEvent event) {
        return kinds.contains(event.kind())
                && (namespaces.isEmpty()
                        || event.namespace().map(namespaces::contains).orElse(true));
    }

    /** Returns the scheme, host and port of the URL. This part is safe to show. */
    public String origin() {
        return url.replaceFirst("(?s)^([^/?#]*//)?([^/?#]*@)?([^/?#]*).*", "$1$3");
    }

    /** Returns the digest for an {@link ExpectedVersion}. It covers only values that are shown. */
    public String digest() {
        return ExpectedVersion.digestOf(
                origin(), format, secret.isEmpty(), kinds, namespaces, language);
    }

    /** Leaves out the secret and the path of the URL. */
    @Override
    public String toString() {
        return describe().english();
    }

    /** Describes the webhook for the audit trail, without its secrets. */
    Phrase describe() {
        Phrase scope = new Phrase(" namespaces=[{list}]").with("list", Phrase.list(namespaces));
        return new Phrase("name={name} to={origin} format={format} events=[{events}]")
                .with("name", name)
                .with("origin", origin())
                .with("format", format)
                .with("events", Phrase.list(kinds))
                .plus(namespaces.isEmpty() ? Phrase.EMPTY : scope);
    }
}
