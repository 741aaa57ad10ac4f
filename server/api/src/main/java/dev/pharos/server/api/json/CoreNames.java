package dev.pharos.server.api.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;

/** Gives the types of {@code core} their names in JSON, because {@code core} uses no library. */
final class CoreNames {
    private CoreNames() {}

    static SimpleModule module() {
        return new SimpleModule("core")
                .setMixInAnnotation(ConfigKey.class, Key.class)
                .setMixInAnnotation(ServiceName.class, Service.class)
                .setMixInAnnotation(AuditStamp.class, Stamp.class)
                .setMixInAnnotation(Link.Direction.class, LowerCase.class)
                .setMixInAnnotation(Link.Protocol.class, LowerCase.class)
                .setMixInAnnotation(Webhook.Format.class, LowerCase.class)
                .setMixInAnnotation(Webhook.Language.class, LowerCase.class)
                .setMixInAnnotation(WebhookEvent.Kind.class, LowerCase.class);
    }

    @EnumNaming(EnumNamingStrategies.KebabCaseStrategy.class)
    enum LowerCase {}

    interface Key {
        @JsonProperty("namespaceId")
        Namespace namespace();

        @JsonProperty("groupName")
        String group();
    }

    @JsonTypeName("ServiceKey")
    interface Service extends Key {
        @JsonProperty("serviceName")
        String name();
    }

    @JsonTypeName("Stamp")
    interface Stamp {
        @JsonUnwrapped
        Author author();

        @JsonProperty("at")
        long atMillis();
    }
}
