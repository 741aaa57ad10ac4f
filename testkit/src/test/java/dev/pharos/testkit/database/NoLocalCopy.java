package dev.pharos.testkit.database;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.Primary;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The local copy of a node whose test never restarts it. It keeps nothing. */
public record NoLocalCopy() implements LocalCopy {
    @Override
    public void save(Saved copy) {}

    @Override
    public boolean exists() {
        return false;
    }

    @Override
    public Optional<Saved> load() {
        return Optional.empty();
    }

    @Override
    public void savePrimary(Primary primary) {}

    @Override
    public Primary loadPrimary() {
        return Primary.NONE;
    }

    @Override
    public Path setAside(List<ConfigView> views) {
        return Path.of("nowhere");
    }

    @Override
    public void forgetCommonAccounts() {}

    @Override
    public Phrase node() {
        return new Phrase("this node");
    }

    @Override
    public String commandOptions() {
        return "";
    }
}
