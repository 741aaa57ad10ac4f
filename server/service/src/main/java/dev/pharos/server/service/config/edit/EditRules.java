package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.config.edit.ConfigEdit.Keep;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import dev.pharos.server.service.config.edit.ConfigEdit.Remove;
import dev.pharos.server.service.config.edit.ConfigEdit.Replace;
import dev.pharos.server.service.config.edit.ConfigEdit.Resolved;
import dev.pharos.server.service.config.edit.ConfigEdit.StopGray;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates edits, and computes their effect on the stored configurations. Direct writes, change
 * requests and import previews all use these rules, so they give the same results.
 *
 * <p>The class is thread-safe and never blocks.
 */
public record EditRules(
        ConfigValidator validator, ConfigStateMachine stateMachine, Layouts layouts) {
    public InternalConfigs internal() {
        return new InternalConfigs(stateMachine, layouts);
    }

    /**
     * Validates the names, the sizes and the gray rule of an edit. Returns the first error, if any.
     */
    public Optional<Fault> check(ConfigEdit edit, boolean acceptsBlank) {
        return checkName(edit.key(), !(edit instanceof Replace || edit instanceof Patch))
                .or(() -> checkParts(edit, acceptsBlank));
    }

    /**
     * Validates the name in an edit. A stored configuration can be removed whatever its name is,
     * because older versions of Nacos stored names that are invalid.
     */
    public Optional<Fault> checkName(ConfigKey key, boolean writesNoContent) {
        return validator.key(key).filter(_ -> !writesNoContent || stateMachine.view(key).isEmpty());
    }

    private Optional<Fault> checkParts(ConfigEdit edit, boolean acceptsBlank) {
        ConfigKey key = edit.key();
        return switch (edit) {
            case Replace replace ->
                    checkText(key, replace.text(), acceptsBlank)
                            .or(() -> replace.gray().flatMap(rule -> checkGray(key, rule)))
                            .or(() -> checkMetadata(replace.metadata()));
            case Patch patch ->
                    patch.text()
                            .flatMap(
                                    text ->
                                            checkText(
                                                    key, text, acceptsBlank || isStored(key, text)))
                            .or(() -> checkMetadata(patch.metadata()));
            case Remove _, StopGray _, Keep _ -> Optional.empty();
        };
    }

    private Optional<Fault> checkText(ConfigKey key, String text, boolean acceptsBlank) {
        String clear = inClear(key, text);
        return acceptsBlank ? validator.contentSize(clear) : validator.content(clear);
    }

    private boolean isStored(ConfigKey key, String text) {
        return formal(key)
                .map(Version::content)
                .filter(content -> content.isReadable() && content.text().equals(text))
                .isPresent();
    }

    private Optional<Fault> checkMetadata(ConfigMetadata metadata) {
        return validator.metadata(Layouts.forValidation(metadata));
    }

    /**
     * Validates the rule of a gray release, and checks the limit on the number of gray releases.
     * Refuses a configuration whose layout has no gray releases.
     *
     * <p>Do not move these checks into the state machine. Old log entries may exceed the limit, and
     * replaying them must still succeed.
     */
    Optional<Fault> checkGray(ConfigKey key, GrayRelease.Rule rule) {
        Optional<Phrase> reason = Layouts.whyNoGrayRelease(key);
        if (reason.isPresent()) {
            return Optional.of(
                    new Fault.FailedPrecondition(new Phrase("configuration"), key, reason.get()));
        }
        Optional<Fault> ofRule =
                switch (rule) {
                    case GrayRelease.AddressRule(String ips) -> checkAddresses(ips);
                    case GrayRelease.TagRule(String tag) -> validator.tag(tag);
                };
        return ofRule.or(
                () -> stateMachine.view(key).flatMap(view -> validator.grayLimit(view, rule)));
    }

    /**
     * Throws a {@code TooLarge} fault for too many addresses, because each read splits the list.
     */
    private static Optional<Fault> checkAddresses(String ips) {
        var _ = CommaList.split(ips, ",");
        return ips.isBlank()
                ? Optional.of(new Fault.Invalid("betaIps", ips, new Phrase("addresses")))
                : Optional.empty();
    }

    /**
     * Applies a patch to the version {@code base}, and returns the result as a full edit. If the
     * patch has a compare-and-set condition, the edit has it too.
     *
     * <p>Throws a {@code NotFound} fault if {@code base} is empty and the patch has no text.
     */
    public Replace apply(Patch patch, Optional<Version> base) {
        ConfigKey key = patch.key();
        Optional<ConfigContent> content = base.map(Version::content);
        String text =
                patch.text()
                        .map(given -> inClear(key, given))
                        .or(() -> content.map(ConfigContent::text))
                        .orElseThrow(() -> FaultException.notFound(key));
        String type =
                patch.type()
                        .or(() -> content.map(ConfigContent::type))
                        .or(() -> ConfigTypes.ofName(key.dataId()))
                        .orElse("");
        String encryptedKey = patch.encryptedKey().orElseGet(() -> dataKey(key, text, content));
        ConfigMetadata named = patch.metadata();
        ConfigMetadata kept = base.map(Version::metadata).orElse(ConfigMetadata.NONE);
        ConfigMetadata metadata =
                new ConfigMetadata(
                        named.app(),
                        named.tags(),
                        patched(named.desc(), kept.desc()),
                        patched(named.use(), kept.use()),
                        patched(named.effect(), kept.effect()),
                        patched(named.schema(), kept.schema()));
        return new Replace(
                key, text, type, encryptedKey, metadata, Optional.empty(), patch.expected());
    }

    private static Optional<String> patched(Optional<String> named, Optional<String> kept) {
        return named.or(() -> kept).filter(value -> !value.isEmpty());
    }

    /**
     * Finds a stored version whose text equals {@code text}, and returns its {@code
     * encryptedDataKey}. Returns an empty string if there is no such version. The texts must be
     * equal, because a data key decrypts only its own cipher text.
     */
    private String dataKey(ConfigKey key, String text, Optional<ConfigContent> base) {
        return Stream.concat(
                        base.stream(),
                        stateMachine.view(key).stream().flatMap(view -> view.contents().stream()))
                .filter(content -> content.text().equals(text))
                .findFirst()
                .map(ConfigContent::encryptedKey)
                .orElse("");
    }

    /**
     * Splits an edit into simple edits, each of which corresponds to one command. When a
     * configuration is removed, a separate {@link StopGray} is added for each of its gray releases.
     * Throws a {@code TooLarge} fault for a new content that clients could not read.
     */
    Stream<Resolved> resolve(ConfigEdit edit) {
        return switch (edit) {
            case Replace replace -> Stream.of(resolve(replace));
            case Patch patch -> Stream.of(resolve(applyToStored(patch)));
            case Remove remove when !remove.keepsGrays() ->
                    Stream.concat(
                            Stream.of(new Remove(remove.key(), remove.expected(), true)),
                            stateMachine.view(remove.key()).stream()
                                    .flatMap(view -> view.grays().stream())
                                    .map(gray -> new StopGray(remove.key(), gray.rule().name())));
            case Resolved other -> Stream.of(other);
        };
    }

    private Replace resolve(Replace edit) {
        String type =
                // A gray release without a content type gets the type of the main version, as in
                // Nacos.
                edit.gray().isPresent() && edit.type().isEmpty()
                        ? formal(edit.key()).map(one -> one.content().type()).orElse("")
                        : edit.type();
        String text = inClear(edit.key(), edit.text());
        // Every write passes here, also a rollback, and a change request of an earlier release.
        FaultException.throwIfPresent(
                validator
                        .message(text, edit.encryptedKey())
                        .filter(_ -> edit.gray().isPresent() || !isStored(edit.key(), text)));
        return new Replace(
                edit.key(),
                text,
                type,
                edit.encryptedKey(),
                edit.metadata(),
                edit.gray(),
                edit.expected());
    }

    /**
     * Turns a patch into a full edit, by copying the missing fields from the stored version. The
     * edit has a compare-and-set condition, so it fails if another write changes the copied fields
     * first.
     */
    private Replace applyToStored(Patch patch) {
        Optional<Version> base = stateMachine.findConclusively(() -> formal(patch.key()));
        Replace applied = apply(patch, base);
        Expected expected = patch.expected().orElse(Expected.NOTHING);
        if (base.isPresent()) {
            ConfigContent stored = base.get().content();
            String md5 = patch.text().isPresent() ? Expected.ANY_CONTENT : stored.md5();
            Expected ofContent = patch.expected().orElse(new Expected(md5, true));
            expected =
                    ofContent.metadataDigest().isPresent()
                            ? ofContent
                            : ofContent.andMetadata(stored.type(), base.get().metadata());
        }
        return new Replace(
                patch.key(), applied.content(), applied.metadata(), Optional.of(expected));
    }

    /**
     * Returns the syntax error in the content of an edit, if there is one. A content that is
     * already stored is not checked again.
     */
    Optional<SyntaxProblem> syntaxProblem(Replace edit) {
        ConfigContent content = edit.content();
        return formal(edit.key()).map(Version::content).filter(content::equals).isPresent()
                ? Optional.empty()
                : ConfigTypes.check(edit.key(), content);
    }

    /**
     * Decrypts a text that Pharos has encrypted for the configuration {@code key}. For example, an
     * operator may publish an encrypted file from a node's {@code set-aside} folder. Any other text
     * is returned unchanged.
     *
     * <p>Never decrypt the cipher text of a different configuration here. A user could then read
     * any secret by copying its cipher text into a configuration that the user may read.
     */
    private String inClear(ConfigKey key, String text) {
        if (!key.isCipher()) {
            return text;
        }
        Decryption decryption = stateMachine.decryption();
        ConfigContent given = ConfigContent.of(text, "", "");
        ConfigContent clear = decryption.apply(key, given);
        return clear.isReadable() && decryption.storedMd5s(key, clear).contains(given.md5())
                ? clear.text()
                : text;
    }

    private Optional<Version> formal(ConfigKey key) {
        return stateMachine.formal(key).map(Version::of);
    }
}
