package dev.pharos.server.api.shared;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.server.api.json.NamingSettingsJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.Caller;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Change of a naming setting, as requests of all API generations describe it. */
public record NamingSettingChange(
        String entry, String value, Optional<NamingSettingsJson.Setting> setting) {
    private static final Logger LOG = LoggerFactory.getLogger(NamingSettingChange.class);

    /** Reads the parameters {@code entry} and {@code value}. Fails: {@code Invalid}. */
    public static NamingSettingChange of(Function<String, Optional<String>> parameters) {
        String entry = new TrimmedParameters(parameters).required("entry");
        String value =
                parameters
                        .apply("value")
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.Invalid("value", "", "a value")));
        return new NamingSettingChange(entry, value, NamingSettingsJson.setting(entry, value));
    }

    /**
     * Changes the setting at all nodes, or at this one alone. An unknown setting changes nothing,
     * and is no error.
     */
    public CompletionStage<Void> apply(
            Caller caller, NamingSettingsService settings, boolean isHereAlone) {
        if (setting.isEmpty()) {
            LOG.warn("no switch is set by entry={} value={}", entry, value);
            return completedStage(null);
        }
        NamingSetting changed = setting.get().setting();
        String read = setting.get().value();
        return isHereAlone
                ? settings.setLocally(caller, changed, read)
                : settings.set(caller, changed, read);
    }
}
