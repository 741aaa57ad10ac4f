package dev.pharos.server.service.link.side;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A session with one node of the other side of a link. After a session has failed, the link opens a
 * new session, and writes all copies again.
 *
 * <p>Thread-safe, but only one thread at a time may work on the same service. All methods block.
 */
public interface OtherSide extends AutoCloseable {
    /** Opens sessions. */
    interface Connector {
        /**
         * Logs in at one address, and finds out which server runs there. Changes nothing on that
         * server.
         */
        OtherSide open(Link link, String address, Listener listener) throws IOException;
    }

    /** Receives the events of a session. Its methods must not block. */
    interface Listener {

        void pushed(ServiceName service, Pushed list);

        /**
         * Called when the session has lost its connection, or when the server asks the link to use
         * another node.
         */
        void failed(Phrase reason);
    }

    /**
     * The list that subscribers get. It has no disabled instances.
     *
     * @param isProtected whether the service is at its protection threshold, so that the list shows
     *     unhealthy instances as healthy
     * @param isReliable false if the link must read the list from the catalog instead
     */
    record Pushed(List<Instance> instances, boolean isProtected, boolean isReliable) {}

    /** The numbers of all instances and of the healthy instances of a service. */
    record Counts(int all, int healthy) {
        public static final Counts NONE = new Counts(0, 0);

        public static Counts of(List<Instance> instances) {
            return new Counts(
                    instances.size(), (int) instances.stream().filter(Instance::healthy).count());
        }
    }

    /** Returns the product, the version and the address, for the operator. */
    Phrase description();

    /** Returns the URL of the node. */
    String address();

    /** Returns the id of the cluster if the other side is a Pharos, and otherwise empty. */
    Optional<String> pharosId();

    /** Returns whether the server refuses a client that has not logged in. */
    boolean requiresLogin() throws IOException;

    /** Logs in again. If that fails, the session goes on with its token. */
    void checkLogin() throws IOException;

    /** Returns whether the server pushes changes of services. If not, the link polls. */
    boolean pushes();

    ConfigSide configs();

    /**
     * Returns the namespaces that contain services, as far as the server reveals them. Clients can
     * use a namespace that nobody has created.
     */
    Set<Namespace> namespacesOfServices() throws IOException;

    Map<ServiceName, Counts> services(Namespace namespace) throws IOException;

    /**
     * Returns all instances of a service with their real health, including the disabled instances.
     */
    List<Instance> instances(ServiceName service) throws IOException;

    /** Returns the settings and all instances of a service. */
    StoredService service(ServiceName service) throws IOException;

    /** Returns the accounts, or empty if the server has no API that lists them. */
    Optional<StoredAccounts> accounts() throws IOException;

    /** Subscribes to a service. Call this only if the server {@link #pushes}. */
    Pushed subscribe(ServiceName service) throws IOException;

    /** Ends the subscription to a service of which the session has no copies. */
    void forget(ServiceName service) throws IOException;

    /**
     * Makes the link's copies of a service equal to {@code wanted}. Sends nothing if they are equal
     * already.
     *
     * @param listed all instances of the service that the server lists now
     * @param removable the copies that the session may remove, although it has not written them
     * @param leads whether this node is the leader. Only the leader removes copies that other nodes
     *     may have written too.
     * @return the reason for each instance that the server has refused
     */
    Map<Instance.Address, Phrase> writeCopies(
            ServiceName service,
            List<Instance> wanted,
            List<Instance> listed,
            Set<Instance.Address> removable,
            boolean leads)
            throws IOException;

    /**
     * Sets the weight, the enabled state and the metadata of an instance, as an operator would.
     * This replaces an earlier edit.
     *
     * @param registered the metadata entries that the server knows without this edit
     */
    void edit(ServiceName service, Instance values, Map<String, String> registered)
            throws IOException;

    /**
     * Returns whether the mark of a copy can pass to a later instance at its address. The console
     * of Nacos sends all metadata back with an edit, and Nacos keeps that edit for the address.
     */
    boolean keepsMarks();

    /** Returns the clients that subscribe to a service, without links. */
    List<String> subscribers(ServiceName service) throws IOException;

    /** Returns the clients that listen to a configuration. */
    List<String> listeners(ConfigKey key) throws IOException;

    /**
     * Closes the connections. The server then removes the ephemeral copies that no other session
     * has written too.
     */
    @Override
    void close();
}
