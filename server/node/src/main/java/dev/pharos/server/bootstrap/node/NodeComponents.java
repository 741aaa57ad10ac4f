package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.spi.finding.Findings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The replaceable components of a node, such as its storage and its cluster connection.
 *
 * @param database the addresses of the database servers, without user and password, separated by
 *     commas. Empty if the node uses no database.
 * @param storageFactory opens the durable storage
 * @param ephemeralSnapshot the file that preserves ephemeral instances across a restart, or empty
 *     if they are not preserved
 * @param storeBeginning the file that says whether the store is new or restored, or empty if the
 *     node holds nothing
 * @param cluster the connection to the other nodes, or empty on a standalone node
 * @param accessListener the listener that is notified of every HTTP response
 * @param findings receives the problems that an operator should fix
 * @param operator the credentials of the data folder's owner
 * @param hasher hashes and verifies passwords
 */
public record NodeComponents(
        Optional<String> database,
        DurableStorage.Factory storageFactory,
        Optional<Path> ephemeralSnapshot,
        Optional<StoreBeginningFile> storeBeginning,
        Optional<ClusterRuntime> cluster,
        AccessListener accessListener,
        Findings findings,
        Optional<OperatorAccess> operator,
        PasswordHasher hasher) {}
