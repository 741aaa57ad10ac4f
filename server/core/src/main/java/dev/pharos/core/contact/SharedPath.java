package dev.pharos.core.contact;

import dev.pharos.core.model.IpAddresses;

/** Recognizes a proxy: several hosts or applications connect through one path. Not thread-safe. */
public final class SharedPath {
    private final String host;
    private String application = "";
    private boolean isShared;

    /** Starts with the address that the first client reports as its own. */
    public SharedPath(String host) {
        this.host = host;
    }

    /** Adds a client. The name of its application is empty if it is unknown. */
    public void add(String otherHost, String otherApplication) {
        application = application.isEmpty() ? otherApplication : application;
        isShared |=
                !(host.equals(otherHost) || IpAddresses.same(host, otherHost))
                        || !(otherApplication.isEmpty() || otherApplication.equals(application));
    }

    public boolean isShared() {
        return isShared;
    }
}
