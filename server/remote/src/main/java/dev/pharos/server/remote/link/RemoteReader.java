package dev.pharos.server.remote.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.service.link.side.StoredService;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** Reads a running Nacos or Pharos for {@code pharos migrate}, in the same way as a link does. */
public final class RemoteReader {
    private final RemoteCatalog catalog;
    private final RemoteConfigs configs;

    /** Finds out which server answers. Blocks. */
    public RemoteReader(RemoteHttp http) throws IOException {
        this.catalog = new RemoteCatalog(http, Product.detect(http, Link.Protocol.AUTO));
        this.configs = new RemoteConfigs(catalog.pages(), "", Optional.empty());
    }

    public RemoteConfigs configs() {
        return configs;
    }

    public Set<ServiceName> services(Namespace namespace) throws IOException {
        return catalog.services(namespace).keySet();
    }

    public Optional<StoredService> service(ServiceName name) throws IOException {
        return catalog.service(name);
    }

    /** Returns the accounts, or empty if the server has no API that lists them. */
    public Optional<StoredAccounts> accounts() throws IOException {
        return new RemoteAccounts(catalog.pages()).read();
    }
}
