package dev.pharos.server.service.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.store.Decryption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The encryption keys of this node. The key file has one key on each line, as 32 bytes in Base64,
 * with the newest key last. A {@code #} starts a comment.
 *
 * <p>The class is thread-safe.
 */
public final class KeyFile implements Decryption {
    private static final int FILE_BYTES_MAX = 1 << 16;

    private final Optional<Path> path;
    private volatile List<ContentKey> keys = List.of();
    private volatile Optional<Phrase> problem = Optional.empty();
    private String lastText = "";

    /** Creates an instance that has no keys until {@link #read} is called. */
    public KeyFile(Optional<Path> path) {
        this.path = path;
    }

    /** Generates a new key, as a line for the key file. */
    public static String newKey() {
        return Base64.getEncoder().encodeToString(Secrets.randomBytes(ContentKey.BYTES));
    }

    public boolean isSet() {
        return path.isPresent();
    }

    /**
     * Returns the reason why the file cannot be used, if any. The keys that were loaded earlier
     * stay in use.
     */
    public Optional<Phrase> problem() {
        return problem;
    }

    /** Returns the ids of the keys, oldest first. */
    public List<String> ids() {
        return keys.stream().map(ContentKey::id).toList();
    }

    /** Reads the file, and returns whether its keys have changed. Blocks. */
    public synchronized boolean read() {
        if (path.isEmpty()) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path.get())) {
            String text = text(in.readNBytes(FILE_BYTES_MAX));
            boolean isChanged = keys.isEmpty() || !text.equals(lastText);
            if (isChanged) {
                keys = parse(text);
                lastText = text;
            }
            problem = Optional.empty();
            return isChanged;
        } catch (NoSuchFileException _) {
            return refuse(new Phrase("the file does not exist"));
        } catch (AccessDeniedException _) {
            return refuse(
                    new Phrase("the user who runs the node has no permission to read the file"));
        } catch (IOException e) {
            return refuse(Phrase.messageOf(e));
        }
    }

    /**
     * Reads the file into a new instance, and leaves the keys of this instance unchanged. Blocks
     * the caller.
     */
    KeyFile readAgain() {
        KeyFile now = new KeyFile(path);
        now.read();
        return now;
    }

    private boolean refuse(Phrase reason) {
        problem =
                Optional.of(
                        new Phrase("{file}: {reason}")
                                .with("file", path.orElseThrow().toAbsolutePath())
                                .with("reason", reason));
        return false;
    }

    /** Decodes the file as ASCII. Byte-order marks and the zero bytes of UTF-16 are dropped. */
    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1).replace("\0", "").replaceFirst("^[\\x80-\\xff]+", "");
    }

    private static List<ContentKey> parse(String text) throws IOException {
        List<ContentKey> found = new ArrayList<>();
        List<String> lines =
                text.lines().map(line -> line.replaceFirst("(?s)#.*", "").strip()).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).matches("[A-Za-z0-9+/]{43}=?")) {
                found.add(new ContentKey(Base64.getDecoder().decode(lines.get(i))));
            } else if (!lines.get(i).isEmpty()) {
                throw new PhrasedException(
                        new Phrase(
                                        "line {line} is not a valid key (expected: 32 bytes in"
                                                + " Base64)")
                                .with("line", i + 1));
            }
        }
        if (found.isEmpty()) {
            throw new PhrasedException(new Phrase("the file contains no key"));
        }
        return List.copyOf(found);
    }

    /** Decrypts a stored content. If that fails, the returned content is marked as unreadable. */
    @Override
    public ConfigContent apply(ConfigKey name, ConfigContent stored) {
        Optional<String> id = name.isCipher() ? ContentKey.idOf(stored.text()) : Optional.empty();
        if (id.isEmpty()) {
            return stored;
        }
        Optional<ContentKey> key = find(id.get());
        if (key.isEmpty()) {
            return stored.unreadable(
                    name
                            + " is encrypted with the key "
                            + id.get()
                            + ", which this node does not have");
        }
        return key.get()
                .decrypt(stored.text())
                .map(stored::withText)
                .orElseGet(
                        () ->
                                stored.unreadable(
                                        name + " cannot be decrypted: its stored text is damaged"));
    }

    @Override
    public Set<String> storedMd5s(ConfigKey name, ConfigContent stored) {
        Set<String> md5s = new HashSet<>(Set.of(stored.md5()));
        ConfigContent clear = apply(name, stored);
        if (name.isCipher() && clear.isReadable()) {
            md5s.add(clear.md5());
            keys.forEach(key -> md5s.add(clear.withText(key.encrypt(name, clear.text())).md5()));
        }
        return md5s;
    }

    /**
     * Encrypts a content with the key that has this id. If the id is empty, the content is returned
     * unchanged.
     */
    ConfigContent encrypt(String id, ConfigKey name, ConfigContent clear) {
        if (id.isEmpty()) {
            return clear;
        }
        Optional<ContentKey> key = find(id);
        if (key.isEmpty()) {
            throw FaultException.unavailable(
                    new Phrase("{name} needs the key {id}, which this node does not have")
                            .with("name", name)
                            .with("id", id),
                    new Phrase("add the key to the key file (pharos.encryption.key-file)"));
        }
        return clear.withText(key.get().encrypt(name, clear.text()));
    }

    /**
     * Returns whether a {@code cipher-} configuration is stored as clear text, because neither a
     * client nor a node has encrypted it.
     */
    public static boolean isSecretInClear(ConfigKey name, ConfigContent stored) {
        return name.isCipher()
                && stored.encryptedKey().isEmpty()
                && ContentKey.idOf(stored.text()).isEmpty();
    }

    private Optional<ContentKey> find(String id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /**
     * Returns a hash of an md5 that can be stored without revealing a secret. For a {@code cipher-}
     * configuration, the hash depends on the newest key, so it cannot be used to check guesses
     * about the content.
     */
    public String fingerprint(ConfigKey name, String md5) {
        List<ContentKey> known = keys;
        return name.isCipher() && !md5.isEmpty() && !known.isEmpty()
                ? ConfigContent.of(known.getLast().encrypt(name, md5), "", "").md5()
                : md5;
    }
}
