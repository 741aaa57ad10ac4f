package dev.pharos.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.cli.config.CliNode.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code config sync} in a pipeline, beside people who change the same namespace. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SyncDriftTest {
    private final Path folder;
    private final CliNode at;

    SyncDriftTest(@TempDir Path folder) throws Exception {
        this.folder = folder;
        this.at = new CliNode(folder);
    }

    @AfterAll
    void stop() throws IOException {
        at.close();
    }

    @Test
    void aChangeOnTheNodeStaysUntilItIsOverwrittenByName() throws IOException {
        Path root = pulled("repair");
        Files.writeString(root.resolve("g/a"), "from Git");
        sync(root, "--apply").exits(0);
        sync(root, "--drift").exits(0);

        at.publish("repair", "g", "a", "pulled");
        Files.writeString(root.resolve("g/b"), "new");
        assertThat(sync(root, "--drift").exits(1).out()).contains("g/a").doesNotContain("g/b");
        assertThat(sync(root, "--apply").exits(2).err()).contains("--overwrite g/a");
        assertThat(content("repair", "a")).isEqualTo("pulled");
        assertThat(content("repair", "b")).isEmpty();

        sync(root, "--apply --overwrite g/a").exits(0);
        assertThat(content("repair", "a")).isEqualTo("from Git");
    }

    @Test
    void aFirstSyncReplacesNothingThatItHasNotSeen() throws IOException {
        at.publish("first", "g", "a", "on the node");
        Path root = folder.resolve("first");
        Path file = Files.createDirectories(root.resolve("g")).resolve("a");
        Files.writeString(file, "from Git");
        assertThat(sync(root, "--namespace first --apply").exits(2).err()).contains("g/a");

        Files.writeString(file, "on the node");
        sync(root, "--namespace first --apply").exits(0);
        Files.writeString(file, "from Git");
        sync(root, "--namespace first --apply").exits(0);
        assertThat(content("first", "a")).isEqualTo("from Git");
    }

    @Test
    void aChangeThatReachesTheFolderIsNoDrift() throws IOException {
        Path root = pulled("adopted");
        at.publish("adopted", "g", "a", "repaired");
        Files.writeString(root.resolve("g/a"), "repaired");
        sync(root, "--apply").exits(0);

        Files.writeString(root.resolve("g/a"), "next");
        sync(root, "--apply").exits(0);
        assertThat(content("adopted", "a")).isEqualTo("next");
    }

    @Test
    void pruneKeepsExcludedConfigurationsAndSecrets() throws IOException {
        Path root = pulled("pruned");
        at.publish("pruned", "g", "cipher-db", "hunter2");
        at.publish("pruned", "g", "generated", "by a program");
        sync(root, "--apply --prune --max-removals 9").exits(2);

        Result done = sync(root, "--apply --prune --max-removals 9 --exclude g/gen*").exits(0);
        assertThat(done.out() + done.err()).doesNotContain("hunter2");
        assertThat(content("pruned", "cipher-db")).isEqualTo("hunter2");
        assertThat(content("pruned", "generated")).isEqualTo("by a program");
    }

    @Test
    void aRepeatedSyncOpensNoSecondRequest() throws IOException {
        Path root = pulled("reviewed");
        Files.writeString(root.resolve("g/a"), "first");
        String id = request(root);
        assertThat(request(root)).isEqualTo(id);

        Files.writeString(root.resolve("g/a"), "second");
        assertThat(request(root)).isEqualTo(id);
        at.as("ann", "request publish %", id).exits(0);
        assertThat(content("reviewed", "a")).isEqualTo("second");

        Files.writeString(root.resolve("g/a"), "third");
        assertThat(request(root)).isNotEqualTo(id);
    }

    @Test
    void aWithdrawnRequestLeavesAChangeOnTheNodeAsDrift() throws IOException {
        Path root = pulled("withdrawn");
        at.publish("withdrawn", "g", "a", "repaired");
        Result made = sync(root, "--request Git --overwrite g/a --json").exits(0);
        at.as("ann", "request withdraw %", idIn(made)).exits(0);

        sync(root, "--apply").exits(2);
    }

    @Test
    void aRevertedCommitWithdrawsItsRequest() throws IOException {
        Path root = pulled("reverted");
        Files.writeString(root.resolve("g/a"), "wrong");
        String id = request(root);
        Files.writeString(root.resolve("g/a"), "pulled");

        assertThat(sync(root, "--request Git").exits(0).err()).contains("withdrew request " + id);
        at.as("ann", "request publish %", id).exits(2);
    }

    @Test
    void driftInOtherFilesKeepsNoRevertedRequestOpen() throws IOException {
        at.publish("mixed", "g", "b", "1");
        at.publish("mixed", "g", "c", "1");
        Path root = pulled("mixed");
        Files.writeString(root.resolve("g/a"), "wrong");
        String id = request(root);
        at.publish("mixed", "g", "b", "repaired");
        at.publish("mixed", "g", "c", "repaired");
        assertThat(sync(root, "--request Git").exits(2).err()).doesNotContain("withdrew");

        Files.writeString(root.resolve("g/a"), "pulled");
        assertThat(sync(root, "--request Git").exits(2).err())
                .contains("withdrew request " + id, "--overwrite g/b --overwrite g/c");
    }

    @Test
    void aRequestOfAnotherAuthorIsNamedWhenItIsOutdated() throws IOException {
        Path root = pulled("handover");
        Files.writeString(root.resolve("g/a"), "first");
        String id = request(root);
        Files.writeString(root.resolve("g/a"), "second");

        assertThat(at.as("bob", "config sync % --request Git", root).exits(0).err())
                .contains("request " + id + " of the last sync");
    }

    @Test
    void anOldPullDoesNotCountAgainAfterARevert() throws IOException {
        Path root = pulled("again");
        sync(root, "--apply").exits(0);
        at.publish("again", "g", "a", "repaired");
        at.as("ann", "config pull % --overwrite", root).exits(0);
        sync(root, "--apply").exits(0);
        Files.writeString(root.resolve("g/a"), "pulled");
        sync(root, "--apply").exits(0);

        at.publish("again", "g", "a", "repaired");
        sync(root, "--drift").exits(1);
    }

    @Test
    void aConfigurationThatIsRestoredAfterAPruneIsDrift() throws IOException {
        at.publish("restored", "g", "stays", "1");
        Path root = pulled("restored");
        sync(root, "--apply").exits(0);
        Files.delete(root.resolve("g/a"));
        sync(root, "--apply --prune").exits(0);

        at.publish("restored", "g", "a", "pulled");
        sync(root, "--apply --prune").exits(2);
    }

    @Test
    void aPullThatKeepsAFileHidesNoDeletion() throws IOException {
        at.publish("deleted", "g", "stays", "1");
        Path root = pulled("deleted");
        at.as("ann", "config remove a --group g --namespace deleted").exits(0);
        at.as("ann", "config pull %", root).exits(0);

        assertThat(sync(root, "--drift").exits(1).out()).contains("g/a");
    }

    @Test
    void theIndexOfAFolderHasNoChecksumOfASecret() throws IOException {
        Path root = pulled("hidden");
        Files.writeString(root.resolve("g/cipher-db"), "hunter2");
        at.as("ann", "request publish %", request(root)).exits(0);

        at.as("ann", "config pull % --namespace hidden", root).exits(0);

        String md5 = at.stored("hidden", "g", "cipher-db").text("md5", "");
        assertThat(root.resolve(".pharos")).content().contains("cipher-db").doesNotContain(md5);
    }

    private Path pulled(String namespace) throws IOException {
        at.publish(namespace, "g", "a", "pulled");
        Path root = folder.resolve(namespace);
        at.as("ann", "config pull % --namespace %", root, namespace).exits(0);
        return root;
    }

    private Result sync(Path root, String options) {
        return at.as("ann", "config sync % " + options, root);
    }

    private String request(Path root) {
        return idIn(sync(root, "--request Git --json").exits(0));
    }

    private static String idIn(Result made) {
        return made.json().object("request").orElseThrow().text("id", "");
    }

    private String content(String namespace, String dataId) throws IOException {
        return at.stored(namespace, "g", dataId).text("content", "");
    }
}
