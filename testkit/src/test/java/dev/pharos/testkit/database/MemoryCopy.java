package dev.pharos.testkit.database;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.Primary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A local copy in memory instead of a file. It fails if the node drops any version. */
final class MemoryCopy implements LocalCopy {
    private volatile Optional<Saved> state = Optional.empty();
    private volatile Primary primary = Primary.NONE;

    @Override
    public void savePrimary(Primary next) {
        primary = next;
    }

    @Override
    public Primary loadPrimary() {
        return primary;
    }

    @Override
    public void save(Saved snapshot) {
        state = Optional.of(snapshot);
    }

    @Override
    public boolean exists() {
        return state.isPresent();
    }

    @Override
    public Optional<Saved> load() {
        return state;
    }

    @Override
    public Path setAside(List<ConfigView> views) {
        throw new AssertionError("lost: " + views);
    }

    @Override
    public void forgetCommonAccounts() {
        throw new AssertionError("the database has changed");
    }

    @Override
    public Phrase node() {
        return new Phrase("this node");
    }

    @Override
    public String commandOptions() {
        return "";
    }
}
