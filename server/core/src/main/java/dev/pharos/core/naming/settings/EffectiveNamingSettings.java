package dev.pharos.core.naming.settings;

import java.util.Collection;
import java.util.List;

/**
 * The naming settings that are in effect on one node. They combine the cluster-wide settings with
 * the changes that were made on this node only. For each setting, the latest change wins.
 */
public final class EffectiveNamingSettings {
    private NamingSettings durable = NamingSettings.INITIAL;
    private NamingSettings local = NamingSettings.INITIAL;
    private NamingSettings current = NamingSettings.INITIAL;

    /**
     * Changes a cluster-wide setting, and discards any value that was set for it on this node only.
     * Changes are applied in the order of the Raft log.
     */
    public void set(NamingSetting setting, String value) {
        replace(durable.with(setting, value), List.of(setting));
    }

    /** Changes a setting on this node only. The change is lost when the node restarts. */
    public void setLocally(NamingSetting setting, String value) {
        local = local.with(setting, value);
        current = durable.overriddenBy(local);
    }

    /**
     * Replaces the cluster-wide settings with the settings of a snapshot. If the snapshot changes a
     * setting, the local value of that setting is discarded, because the snapshot's change is
     * newer.
     */
    public void restore(NamingSettings snapshot) {
        replace(
                snapshot,
                local.set().keySet().stream()
                        .filter(setting -> !snapshot.text(setting).equals(durable.text(setting)))
                        .toList());
    }

    private void replace(NamingSettings all, Collection<NamingSetting> set) {
        durable = all;
        local = local.without(set);
        current = durable.overriddenBy(local);
    }

    /** Returns the cluster-wide settings. Only these settings are stored in snapshots. */
    public NamingSettings durable() {
        return durable;
    }

    /** Returns the settings that are in effect on this node. */
    public NamingSettings current() {
        return current;
    }
}
