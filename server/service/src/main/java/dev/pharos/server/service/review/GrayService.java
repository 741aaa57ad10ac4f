package dev.pharos.server.service.review;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.GrayRelease.AddressRule;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.List;
import java.util.Optional;

/**
 * Starts, widens, promotes and stops the gray release of a single configuration.
 *
 * <p>These operations write without a change request, so they are restricted in a protected
 * namespace. In such a namespace, use the gray release of a change request instead.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
public record GrayService(ConfigService configs, ApprovedChanges approved, NamespaceGuard guard) {

    /** Returns a rule that selects the given addresses and a percentage of all other clients. */
    public static AddressRule rule(List<String> addresses, Optional<Integer> percent) {
        if (addresses.isEmpty() && percent.isEmpty()) {
            throw FaultException.invalid(
                    new Phrase("addresses or percent"),
                    "",
                    new Phrase(
                            "at least one of these parameters, to select the clients for the gray"
                                    + " release"));
        }
        return new AddressRule(
                String.join(",", addresses) + percent.map(share -> "," + share + "%").orElse(""));
    }

    /**
     * Starts a gray release that selects clients by IP address, or changes which clients get it.
     *
     * @param text the content, or empty to keep the content of the existing gray release
     */
    public void release(Caller caller, ConfigKey key, Optional<String> text, AddressRule rule) {
        approved.catchUp();
        Optional<ConfigContent> kept =
                text.isPresent()
                        ? Optional.empty()
                        : Optional.of(gray(view(caller, key), rule.name()).content());
        ConfigEdit edit =
                new ConfigEdit.Replace(
                        key,
                        text.or(() -> kept.map(ConfigContent::text)).orElseThrow(),
                        kept.map(ConfigContent::type).orElse(""),
                        kept.map(ConfigContent::encryptedKey).orElse(""),
                        ConfigMetadata.NONE,
                        Optional.of(rule),
                        kept.map(content -> new Expected(content.md5(), true)));
        await(configs.write(caller, edit));
    }

    /**
     * Publishes the content of a gray release for all clients, and ends the gray release.
     *
     * @param md5 the md5 that the caller expects the gray release to have
     * @param isForced whether to continue even if another content was published for all clients
     *     after the gray release began
     */
    public void promote(
            Caller caller, ConfigKey key, String name, Optional<String> md5, boolean isForced) {
        approved.catchUp();
        ConfigView view = view(caller, key);
        GrayRelease gray = gray(view, name);
        if (md5.isPresent() && !md5.get().equals(gray.content().md5())) {
            throw new FaultException(new Fault.Conflict(key, md5.get(), gray.content().md5()));
        }
        Optional<Configuration> formal = view.formal();
        boolean undoes =
                formal.filter(one -> one.modified().atMillis() > gray.created().atMillis())
                        .filter(one -> !one.content().md5().equals(gray.content().md5()))
                        .isPresent();
        if (undoes && !isForced) {
            throw FaultException.failedPrecondition(
                    Fault.Topic.OVERTAKEN,
                    new Phrase("configuration"),
                    key.toString(),
                    new Phrase(
                            "it was published for all clients after the gray release began."
                                    + " Promoting the gray release would undo that"
                                    + " publication. Compare the two versions, and force"
                                    + " the promotion if you still want it"));
        }
        ConfigContent content = gray.content();
        String type =
                formal.map(one -> one.content().type())
                        .or(() -> ConfigTypes.ofName(key.dataId()))
                        .orElse(content.type());
        ConfigMetadata metadata = formal.map(Configuration::metadata).orElse(ConfigMetadata.NONE);
        Expected unchanged =
                formal.map(one -> new Expected(one.content().md5(), true))
                        .map(expected -> expected.andMetadata(type, metadata))
                        .orElse(Expected.NOTHING);
        ConfigEdit publish =
                new ConfigEdit.Replace(
                        key,
                        content.text(),
                        type,
                        content.encryptedKey(),
                        metadata,
                        Optional.empty(),
                        Optional.of(unchanged));
        List<ConfigEdit> edits = List.of(publish, new ConfigEdit.StopGray(key, name));
        await(configs.editor().write(caller, edits, ConfigEditor.Options.STANDARD));
    }

    /**
     * Ends a gray release. Administrators may do this even in a protected namespace. They need this
     * right to stop a gray release that was started without a change request.
     */
    public void stop(Caller caller, ConfigKey key, String name) {
        await(guard.ready());
        Caller known = guard.requireLogin(caller, key.namespace());
        guard.log().access().requireWrite(known, key);
        if (!guard.log().access().isAdmin(known)
                && !guard.needsNoApproval(known, key.namespace())) {
            throw FaultException.denied(
                    new Phrase("stop"),
                    new Phrase(
                                    "the gray release of {key}: the namespace is protected. Stop"
                                            + " the gray release through its change request, or ask"
                                            + " an administrator")
                            .with("key", key));
        }
        approved.catchUp();
        approved.stopGray(known, key, name);
    }

    private ConfigView view(Caller caller, ConfigKey key) {
        Optional<ConfigView> view = configs.find(caller, key).map(EncodedValue::value);
        caller.expected().require(ConfigView.digestOf(view), key);
        return view.orElseThrow(() -> FaultException.notFound(key));
    }

    private static GrayRelease gray(ConfigView view, String name) {
        Phrase kind = new Phrase("gray version {name} of").with("name", name);
        return view.gray(name).orElseThrow(() -> FaultException.notFound(kind, view.key()));
    }
}
