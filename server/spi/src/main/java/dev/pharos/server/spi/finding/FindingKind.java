package dev.pharos.server.spi.finding;

import static dev.pharos.server.spi.finding.Impact.ADVICE;
import static dev.pharos.server.spi.finding.Impact.BROKEN;
import static dev.pharos.server.spi.finding.Impact.DEGRADED;
import static dev.pharos.server.spi.finding.Impact.INSECURE;
import static dev.pharos.server.spi.finding.Impact.LOSS;
import static dev.pharos.server.spi.finding.Impact.LOSS_AHEAD;
import static dev.pharos.server.spi.finding.Impact.NO_WRITES;
import static dev.pharos.server.spi.finding.Impact.UNREACHABLE;
import static dev.pharos.server.spi.finding.Impact.WARNING;
import static dev.pharos.server.spi.finding.Scope.CLUSTER;
import static dev.pharos.server.spi.finding.Scope.MACHINE;
import static dev.pharos.server.spi.finding.Scope.OBSERVER;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.Locale;
import java.util.Optional;

/**
 * The catalogue of all findings, which are the problems that a node reports to its operator. Each
 * kind has a code, a cause and a remedy. Kinds that describe variants of the same problem share a
 * code. {@code docs/reference/findings.md} is generated from this catalogue.
 *
 * <p>The first line of a cause is one sentence that says what is broken and what the user can no
 * longer do. The first line of a remedy says what to do now. A second line holds the details, such
 * as the error text of a library or the steps of a disaster recovery.
 *
 * <p>If a finding names a namespace, service or configuration, mark it with {@code Finding.naming}.
 * The health endpoint needs no login, and would otherwise show these names to anyone.
 */
public enum FindingKind {
    // Problems with the node list and with the listed nodes.
    LIST_UNUSABLE(
            BROKEN,
            MACHINE,
            "the node list is invalid, so the node cannot use it:\n" + "{reason}",
            "correct the node list.\n"
                    + "A running node uses the previous list until you save the corrected file,"
                    + " and needs no restart"),
    LOCALHOST_LISTED(
            UNREACHABLE,
            CLUSTER,
            "{place}: {entry} is a loopback address, so {others} cannot reach that node",
            "in the node list, replace the loopback address with the network address of that"
                    + " node's machine.\n"
                    + "If all nodes run on one machine, you can instead use loopback addresses for"
                    + " all of them"),
    NODE_LISTED_TWICE(
            ADVICE,
            CLUSTER,
            "{place}: the entries {entries} refer to the same node, so the cluster has fewer"
                    + " nodes than its list shows",
            "list each node only once"),
    NODE_NOT_LISTED(
            BROKEN,
            MACHINE,
            "this node is not listed in {place}, so it cannot stay a member of the cluster",
            "add this node's address, {address}, to the node list on all nodes. Or set"
                    + " server.port and nacos.inetutils.ip-address to match an entry of the list"),
    NAME_LACKS_NODE(
            "node-not-listed",
            BROKEN,
            MACHINE,
            Phrase.inContext(
                    "DNS name",
                    "this node is not listed in {place}, so it cannot stay a member of the"
                            + " cluster"),
            new Phrase(
                    "wait until the DNS name also resolves to this node's address,"
                            + " {address}.\n"
                            + "A list with only one host name stands for all nodes. To shrink the"
                            + " cluster to that one machine, list its IP address instead")),
    LISTS_DIFFER(
            WARNING,
            OBSERVER,
            "the node lists differ, so the nodes may disagree about the members:\n"
                    + "the nodes have different lists: this node has {own}, but {place} has"
                    + " {other} ({source})",
            "give all nodes the same node list"),
    ADDRESSES_DIFFER(
            "lists-differ",
            WARNING,
            OBSERVER,
            "the node lists differ, so the nodes may disagree about the members:\n"
                    + "the nodes have different lists: this node has {own}, but {place} has"
                    + " {other} ({source})",
            "wait until the DNS name resolves to the same addresses on all nodes"),
    NOT_LISTED_THERE(
            "lists-differ",
            UNREACHABLE,
            OBSERVER,
            "{place} refuses this node, so the two nodes cannot work together:\n" + "{reason}",
            "give all nodes the same node list. In that list, use the source IP address of each"
                    + " node's outgoing connections. Or set the same pharos.cluster.secret on all"
                    + " nodes"),
    ENTRY_REFUSED(
            UNREACHABLE,
            OBSERVER,
            "{place} is unreachable, so the cluster has to work without it:\n"
                    + "nothing listens on its peer port (connection refused)",
            "start that node.\n"
                    + "If the node no longer exists or its entry is wrong, correct the node list"
                    + " on all nodes. By default, the peer port is the listed HTTP port minus"
                    + " 1000"),
    ENTRY_SILENT(
            UNREACHABLE,
            OBSERVER,
            "{place} is unreachable, so the cluster has to work without it:\n"
                    + "its peer port does not respond",
            "check that the node and its machine are running, and that no firewall blocks the"
                    + " peer port (by default the HTTP port minus 1000).\n"
                    + "If the port accepts connections, then the node is paused or another program"
                    + " uses the port. In that case, run `pharos doctor` on that machine. If the"
                    + " node no longer exists or has a new address, correct the node list on all"
                    + " nodes"),
    ENTRY_UNRESOLVED(
            UNREACHABLE,
            OBSERVER,
            "{place} is unreachable, so the cluster has to work without it:\n"
                    + "its host name cannot be resolved",
            "if that node runs in a container that has stopped, start it. Otherwise"
                    + " correct the host name in the node list on all nodes, or add it to DNS or"
                    + " /etc/hosts"),
    PEER_PORT_CLOSED(
            UNREACHABLE,
            CLUSTER,
            "{place} is running, but its peer port {port} is closed, so the cluster has"
                    + " to work without it:\n"
                    + "it answers over HTTP, but connections to the peer port fail ({reason})",
            "open the TCP port {port} of {place} for the other nodes: allow it in each"
                    + " firewall and network policy, and publish it if the node runs in a"
                    + " container.\n"
                    + "If the port is open, run `pharos doctor` on that node, and compare the"
                    + " peer ports and the TLS settings of the nodes"),
    NOT_CALLED_BACK(
            "peer-port-closed",
            UNREACHABLE,
            CLUSTER,
            "other nodes do not connect to {place}, so it cannot work with them:\n"
                    + "it reaches {nodes}, but those nodes do not connect to its peer port"
                    + " {port}",
            "if the node list of the other nodes lacks {place}, add it. Otherwise open"
                    + " the TCP port {port} of {place} for the other nodes.\n"
                    + "Allow the port in each firewall and network policy, and publish it if the"
                    + " node runs in a container"),
    NODE_STANDALONE(
            UNREACHABLE,
            CLUSTER,
            "{place} runs standalone, so it takes no part in the cluster",
            "give {place} the same node list, and restart it in cluster mode, without"
                    + " `-m standalone`. Keep its data folder.\n"
                    + "If the nodes have not formed a cluster yet, the cluster then starts with"
                    + " the data of that node"),
    NODE_MOVED(
            UNREACHABLE,
            CLUSTER,
            "a node has moved from {place} to {address}, so the node list is out of date",
            "in the node list on all nodes, replace {place} with {address}. If the list"
                    + " has both addresses, delete {place}.\n"
                    + "If the entry is a host name, you can instead point that name to the new"
                    + " address"),
    NAME_HAS_OLD_ADDRESS(
            "node-moved",
            UNREACHABLE,
            CLUSTER,
            "a node has moved from {place} to {address}, so the node list is out of date",
            "wait until the DNS name resolves to {address} instead of {place}, or"
                    + " correct its DNS records"),
    ENTRY_NOT_A_NODE(
            UNREACHABLE,
            OBSERVER,
            "a program other than Pharos answers on the peer port of {place}, so the cluster has"
                    + " to work without that node:\n"
                    + "{reason}",
            "check that the node list gives the node's HTTP port; the peer port is that port"
                    + " minus 1000. If the list is correct, stop the other program and start the"
                    + " node"),
    ENTRY_FAILED(
            UNREACHABLE,
            OBSERVER,
            "{place} is unreachable, so the cluster has to work without it:\n" + "{reason}",
            "run `pharos doctor` on that node, and compare the TLS settings of both nodes"),
    NETWORK_SLOW(
            UNREACHABLE,
            CLUSTER,
            "the network between the nodes {place} is slow or keeps breaking, so writes may be"
                    + " delayed or refused",
            "check the network between these nodes for packet loss and for a lack of"
                    + " bandwidth.\n"
                    + "If several of these findings name the same node, begin with that node"),
    WRONG_SECRET(
            UNREACHABLE,
            OBSERVER,
            "{place} and this node have different secrets, so they cannot work together:\n"
                    + "{reason}",
            "run `pharos cluster token` on a node that works in the cluster. Set the printed"
                    + " secret as pharos.cluster.secret on every node that has another secret or"
                    + " none, and restart those nodes.\n"
                    + "If the command says that it has generated a new secret, set that secret on"
                    + " all nodes"),
    VERSION_CANNOT_JOIN(
            UNREACHABLE,
            OBSERVER,
            "{place} runs a release that is incompatible with this node, so they cannot work"
                    + " together:\n"
                    + "{reason}",
            "install the same release on both nodes. If the reason names a release, install"
                    + " that release first. `pharos --version` shows the installed release"),
    OTHER_CLUSTER(
            UNREACHABLE,
            CLUSTER,
            "{place} belongs to another cluster, so it cannot work with the other nodes:\n"
                    + "the data folder of {place} belongs to the cluster {odd}, but the data of"
                    + " {others} belongs to the cluster {usual}",
            "if {usual} is the correct cluster, stop {place}, move its data folder elsewhere, and"
                    + " start the node again. The node then joins the cluster and receives the"
                    + " data. Otherwise, remove the nodes of the wrong cluster from the node list"),
    LEFT_BEHIND(
            BROKEN,
            CLUSTER,
            "the cluster was recovered without {place}, so that node serves no clients:\n"
                    + "the cluster {cluster} no longer includes this member, and their data"
                    + " cannot be merged",
            "stop {place}, move its data folder elsewhere, and start the node again."
                    + " If the node list of the cluster has this node, it then joins and"
                    + " receives the data.\n"
                    + "Keep the old folder, because it may have writes that the cluster lacks."
                    + " If the node has taken writes since the recovery, you may want to undo"
                    + " the recovery instead. docs/cluster-failures.md explains both"),
    CLUSTERS_MIXED(
            "other-cluster",
            UNREACHABLE,
            CLUSTER,
            "the listed nodes belong to different clusters, so this node joins none of them:\n"
                    + "{memberships}",
            "clusters cannot be merged. Keep the nodes of one cluster in the node list, and start"
                    + " the other nodes with empty data folders"),
    DATA_CONFLICT(
            UNREACHABLE,
            CLUSTER,
            "several nodes have their own data, so they cannot form one cluster:\n"
                    + "this node ({place}) already has its own data, and {others}",
            "decide which data you want to keep. Then stop the nodes with unwanted"
                    + " data, move their data folders elsewhere, and start those nodes again.\n"
                    + "To start from a backup, restore it on the first node of the cluster"),
    FOLDER_COPIED(
            UNREACHABLE,
            OBSERVER,
            "two nodes have the same node id, so only one of them can be a member:\n"
                    + "the node at {place} has the same node id ({id}) as {other}, so one of them"
                    + " runs on a copy of the other node's data folder",
            "stop the node that runs on the copy (the newer node), move its data folder"
                    + " elsewhere, and start that node again"),
    EVEN_MEMBERS(
            ADVICE,
            CLUSTER,
            "the cluster has 2 members, so the failure of either member stops durable writes.\n"
                    + "In return, every acknowledged write is on both members",
            "to keep writing after a failure, add a node to the node list on all nodes and start"
                    + " it. If you have two server rooms, see docs/two-rooms.md"),
    REPEATED_ELECTIONS(
            WARNING,
            CLUSTER,
            "there were {count} or more leader elections within {minutes} minutes, so writes were"
                    + " interrupted repeatedly",
            "check for packet loss between the nodes, and for nodes that are short of CPU or"
                    + " memory. If you transferred the leadership yourself, ignore this finding"),
    CLOCK_OFF(
            BROKEN,
            CLUSTER,
            "the clock of {place} differs from the time on {others} by about {minutes} min, so"
                    + " logins may expire too early or too late.\n"
                    + "Recorded times are wrong too",
            "synchronize the clocks of the machines with NTP; no restart is needed"),
    RELEASE_TOO_EARLY(
            "version-cannot-join",
            UNREACHABLE,
            CLUSTER,
            "{place} cannot join because it runs an earlier release, which cannot read the data"
                    + " of this cluster",
            "upgrade that node"),
    REPLACEMENT_AWAITED(
            "removal-waits",
            WARNING,
            CLUSTER,
            "{place} stays a member, because its replacement {nodes} has not joined the cluster"
                    + " yet",
            "start the new node, or remove it from the node list on all nodes"),
    MAJORITY_AWAITED(
            "removal-waits",
            WARNING,
            CLUSTER,
            "{place} stays a member, because no majority of the remaining members is running",
            "start the members that are down"),
    NODE_REMOVED(
            BROKEN,
            CLUSTER,
            "node {place} was removed from the cluster {cluster}, so it serves no clients",
            "use another node, and stop the removed node. To bring it back into the cluster, add"
                    + " {entry} to the node list on all nodes"),
    NODE_DRAINING(
            WARNING,
            CLUSTER,
            "node {place} is drained, so it sends its clients to other nodes",
            "use another node. To end the drain, run `pharos drain --undo` on the drained node,"
                    + " or restart it"),
    NODE_IN_TROUBLE(
            BROKEN,
            CLUSTER,
            "node {place} has a problem, so its clients may get errors or outdated data:\n"
                    + "{trouble}",
            "run `pharos doctor` on that node"),

    // Reasons why there is no leader. These texts also appear in 503 responses.
    NOT_FOUNDED(
            NO_WRITES,
            OBSERVER,
            "the nodes have not formed a cluster, so writes that need a leader are refused:\n"
                    + "the cluster is not founded yet: {here} of {all} nodes are up, and it is"
                    + " waiting for {missing}",
            "start the missing nodes.\n"
                    + "A cluster that is founded without them does not get their data. If they"
                    + " have no data, or will never start, run `pharos cluster form --without"
                    + " {entries}`"),
    FOUNDING_BLOCKED(
            "not-founded",
            NO_WRITES,
            OBSERVER,
            "the nodes have not formed a cluster, so writes that need a leader are refused:\n"
                    + "the cluster is not founded yet: {here} of {all} nodes are connected, and"
                    + " it is waiting for {missing}",
            "{remedies}"),
    LIST_INCOMPLETE(
            "not-founded",
            NO_WRITES,
            OBSERVER,
            "the nodes have not formed a cluster, so writes that need a leader are refused:\n"
                    + "the node list may be incomplete: {reason}",
            "wait until the DNS name resolves to more addresses, or set pharos.cluster.size to"
                    + " the number of nodes"),
    NAME_SETTLES(
            "not-founded",
            NO_WRITES,
            OBSERVER,
            "the nodes have not formed a cluster, so writes that need a leader are refused:\n"
                    + "the DNS name resolves to {addresses}, and all of these nodes are up."
                    + " {founder} will found the cluster once the addresses have been stable for"
                    + " {seconds} s",
            "wait until the cluster is founded"),
    LEADER_EXPECTED(
            "no-leader",
            NO_WRITES,
            OBSERVER,
            "there is no leader at the moment, so writes that need a leader are refused:\n"
                    + "{step}",
            "try again in a moment"),
    NOT_TAKING_PART(
            "no-leader",
            NO_WRITES,
            MACHINE,
            "this node does not take part in the cluster, so it refuses writes that need a"
                    + " leader:\n"
                    + "{reason}",
            "restart this node"),
    NOT_ADDED(
            "no-leader",
            NO_WRITES,
            OBSERVER,
            "this node is not a member yet, so it refuses writes that need a leader:\n"
                    + "this node is waiting to be added to the cluster {cluster}",
            "add {address} to the node list of any member. If a member already lists this node,"
                    + " try again in a moment"),
    NOBODY_ADDS(
            "no-leader",
            NO_WRITES,
            OBSERVER,
            "this node is not a member yet, so it refuses writes that need a leader:\n"
                    + "this node is waiting to be added to the cluster {cluster}, but that cluster"
                    + " has no leader",
            "run `pharos doctor` on the member {member} to see why the cluster has no leader"),
    LEADER_UNREACHED(
            "no-leader",
            NO_WRITES,
            OBSERVER,
            "this node has no leader, so it refuses writes that need a leader:\n"
                    + "this node cannot reach the leader, although other nodes can: {leader};"
                    + " {count}",
            "use another node, or try again in a moment. If the problem persists, repair the"
                    + " network between this node and the leader"),
    NO_MAJORITY(
            NO_WRITES,
            OBSERVER,
            "{down} of {all} members {down:is|are} unreachable, so {data} cannot be changed:\n"
                    + "{missing}; {count}",
            "start the missing nodes, or repair the network between them.\n"
                    + "Until then, data may be out of date, and persistent instances keep their"
                    + " last known health. If the missing nodes have new addresses, correct the"
                    + " node list on all nodes. If they are permanently lost, run `pharos"
                    + " cluster recover` on a remaining node"),
    MAJORITY_BLOCKED(
            "no-majority",
            NO_WRITES,
            OBSERVER,
            "this node cannot work with a majority of the members, so writes that need a leader"
                    + " are refused:\n"
                    + "{missing}; {count}",
            "{remedies}"),
    MAJORITY_WIPED(
            NO_WRITES,
            OBSERVER,
            "most members have lost their data, so writes that need a leader are refused:\n"
                    + "{missing}; {count}",
            "if the data folders of these nodes still exist, put them back, and restart"
                    + " the nodes.\n"
                    + "If the folders are lost, run `pharos cluster recover` on any running node"),

    // Problems that clients have with the ports of a node.
    HTTP_UNREACHABLE(
            UNREACHABLE,
            CLUSTER,
            "no node answers over HTTP at {place}, so clients cannot use this address:\n"
                    + "{reason}",
            "check the address, start the node, or open this port in any firewall or proxy in"
                    + " front of the node"),
    HTTP_BROKEN(
            "http-unreachable",
            UNREACHABLE,
            CLUSTER,
            "{place} accepts connections but does not answer HTTP requests, so clients cannot use"
                    + " this address:\n"
                    + "{reason}",
            "if the node uses TLS, put https:// before the address and pass --cacert FILE. If it"
                    + " also requires a client certificate, pass --cert FILE and --key FILE. If it"
                    + " does not use TLS, check that this is the HTTP port of a running node"),
    GRPC_UNREACHABLE(
            UNREACHABLE,
            CLUSTER,
            "no node answers over gRPC at {place}, so 2.x and 3.x clients cannot connect:\n"
                    + "{reason}",
            "open this port in firewalls and containers, in addition to the HTTP port. Configure"
                    + " proxies to forward it as plain TCP (see deploy/nginx.conf)"),
    MEMBER_GRPC_UNREACHABLE(
            BROKEN,
            CLUSTER,
            "the gRPC port {port} of {place} cannot be reached from {members}, so clients of"
                    + " Nacos 2 and 3 may be unable to connect",
            "open port {port} in the firewall of {place}, or publish the port from its container."
                    + " Both clients and the other members must be able to reach it"),

    // Security problems.
    CERTIFICATE_NOT_YET_VALID(
            "certificate-expires",
            BROKEN,
            MACHINE,
            "the certificate is not valid before {time}, so clients reject it",
            "replace the file with a new certificate. No restart is needed"),
    CERTIFICATE_EXPIRES(
            WARNING,
            MACHINE,
            "the certificate expires at {time}, so clients will reject it from then on",
            "replace the file with a new certificate. No restart is needed"),
    CERTIFICATE_EXPIRED(
            "certificate-expires",
            BROKEN,
            MACHINE,
            "the certificate expired at {time}, so clients reject it",
            "replace the file with a new certificate. No restart is needed"),
    CERTIFICATE_UNUSABLE(
            BROKEN,
            MACHINE,
            "the certificate cannot be loaded, so the node cannot renew it or restart:\n"
                    + "{reason}",
            "correct the file.\n"
                    + "The node uses the previous certificate until you save the corrected file,"
                    + " and needs no restart"),
    PLAIN_TEXT_ACCEPTED(
            ADVICE,
            MACHINE,
            "TLS is on, but unencrypted connections are still accepted, so their traffic can be"
                    + " read in the network",
            "once all connections use TLS, set {key}=false"),
    PLAIN_TEXT_WITHOUT_CERTIFICATE(
            "plain-text-accepted",
            WARNING,
            MACHINE,
            "TLS is on, but unencrypted connections are still accepted, so a client can connect"
                    + " with no client certificate",
            "once all connections use TLS, set {key}=false"),
    PEER_PORT_OPEN(
            ADVICE,
            CLUSTER,
            "pharos.cluster.secret is not set, so the peer port accepts any process as a node if"
                    + " it connects from an address in the node list",
            "`pharos cluster token` prints a line with a secret. On one node at a time, add that"
                    + " line and pharos.cluster.previous-secret=none, and restart the node. Then"
                    + " remove pharos.cluster.previous-secret in a second round of restarts"),
    PREVIOUS_SECRET_ACCEPTED(
            ADVICE,
            CLUSTER,
            "{place} has pharos.cluster.previous-secret set, so it still accepts nodes that do not"
                    + " know the current cluster secret",
            "first restart all nodes with the new pharos.cluster.secret. Then remove"
                    + " pharos.cluster.previous-secret, and restart the nodes one at a time"),
    LOGINS_UNDECIDED(
            INSECURE,
            OBSERVER,
            "nacos.core.auth.enabled is not set, so clients need no login, although Nacos 3.3"
                    + " requires a login by default.\n"
                    + "This node seems to replace a Nacos, because Pharos has found {place}",
            "set nacos.core.auth.enabled to true to require logins, or to false to serve clients"
                    + " without a login.\n"
                    + "In a container, use the variable NACOS_AUTH_ENABLE. Set the same value on"
                    + " all nodes, and restart them"),
    TABLES_AWAIT_LOGINS(
            "logins-undecided",
            NO_WRITES,
            OBSERVER,
            "the database has the tables of Nacos 3.3 and nacos.core.auth.enabled is not set, so"
                    + " this node serves no configurations.\n"
                    + "Nacos 3.3 requires a login in that case. Pharos has recognized it by the"
                    + " table {place}",
            "add the line nacos.core.auth.enabled=true to the settings, and start the node"
                    + " again.\n"
                    + "If your clients have no login, set it to false instead. Use the same value"
                    + " on all nodes. In a container, use the variable NACOS_AUTH_ENABLE"),
    DEFAULT_PASSWORD(
            BROKEN,
            CLUSTER,
            "this account was not imported from the database, because it still has the default"
                    + " password of Nacos",
            "run `{command}` to set a new password, both in Pharos and in the database"),
    NO_ADMINISTRATOR(
            BROKEN,
            CLUSTER,
            "no user has the role ROLE_ADMIN, so nobody can manage accounts in the console.\n"
                    + "The existing user nacos keeps its password and its permissions",
            "run `pharos user add {name} --admin` to create an administrator"),
    LDAP_UNAVAILABLE(
            BROKEN,
            OBSERVER,
            "the last login through this LDAP server failed, so LDAP users may be unable to log"
                    + " in:\n"
                    + "{cause}",
            "check the LDAP server, its certificate and the settings nacos.core.auth.ldap.*.\n"
                    + "This finding disappears as soon as the server answers a login again"),
    LDAP_IN_CLEAR(
            ADVICE,
            OBSERVER,
            "passwords are sent to this LDAP server without encryption, so they can be read in"
                    + " the network",
            "use ldaps://, or set pharos.auth.ldap.start-tls=true"),
    LDAP_GROUP_MISSING(
            BROKEN,
            OBSERVER,
            "this group was not found in the LDAP directory, so nobody gets the role {role} from"
                    + " it",
            "correct pharos.auth.ldap.roles, or allow the LDAP search account to read the group"),
    TOKEN_EXPIRES(
            WARNING,
            CLUSTER,
            "the API token {place} is in use, and its expiry time is {time}, so its clients are"
                    + " refused from then on",
            "create a new token with `pharos token create NAME`, and give it to the"
                    + " clients. Then run"
                    + " `pharos token revoke {place}`"),
    CLIENTS_REFUSED(
            BROKEN,
            OBSERVER,
            "clients ({count} in total) were refused in the last ten minutes, because they lack a"
                    + " login or a permission: {names}",
            "run `pharos login-report` to see each client with the reason, and give"
                    + " each client the missing login or permission.\n"
                    + "Then run `pharos login-report --clear`. For a client outside the"
                    + " trusted networks, you can add its network to"
                    + " pharos.auth.trusted-networks instead. If you do not know the clients,"
                    + " close"
                    + " the ports to them in your firewall"),
    ACCOUNTS_MISSING(
            BROKEN,
            OBSERVER,
            "clients are refused, because they log in with accounts that do not exist ({count} in"
                    + " total): {names}.\n"
                    + "If the accounts were lost with the data, these clients may have the last"
                    + " copies of their configurations",
            "if you have lost data, keep the applications running, and restore a backup or add each"
                    + " account with its old password: `pharos user add NAME --role ROLE"
                    + " --password-stdin`.\n"
                    + "Give the roles their permissions with `pharos permission grant`, wait a"
                    + " minute, and run `pharos config recover`. The password of an API token"
                    + " is its secret. An older SDK, such as Java 1.4, logs in again only when"
                    + " its token expires, so do not restart it. If no data was lost, correct"
                    + " the"
                    + " logins of the clients that `pharos login-report` lists"),
    TOKEN_KEY_PUBLISHED(
            ADVICE,
            OBSERVER,
            "{place} is ignored, because its value is a public example with which anybody could"
                    + " forge tokens.\n"
                    + "The cluster signs tokens with a key that it has generated",
            "remove the setting, or replace its value with your own secret key"),
    SSO_INCOMPLETE(
            BROKEN,
            OBSERVER,
            "single sign-on is off, because the setting {setting} is missing or invalid",
            "set the client id and the issuer, and restart the node. The issuer is an address"
                    + " that begins with https:// or http://"),
    SSO_UNREACHABLE(
            BROKEN,
            OBSERVER,
            "this node gets no usable answer from the identity provider, so nobody can sign in"
                    + " through the provider:\n"
                    + "the request to {address} has failed ({reason}). Local accounts, API tokens"
                    + " and existing sessions keep working",
            "check the provider and the setting nacos.core.auth.plugin.oidc.issuer-uri. If the"
                    + " provider has a certificate from a private CA, set"
                    + " pharos.auth.oidc.trust-certificate"),
    SSO_WRONG_ISSUER(
            BROKEN,
            OBSERVER,
            "the issuer {issuer} cannot be used, so nobody can sign in through the provider:\n"
                    + "{reason}",
            "set nacos.core.auth.plugin.oidc.issuer-uri to the field 'issuer' of the provider's"
                    + " OpenID configuration, and restart the node"),
    SSO_CLIENT_REFUSED(
            BROKEN,
            OBSERVER,
            "the identity provider refuses the client id {client} or its secret, so nobody can"
                    + " sign in through the provider:\n"
                    + "{reason}",
            "correct nacos.core.auth.plugin.oidc.client-id and"
                    + " nacos.core.auth.plugin.oidc.client-secret, and restart the node"),
    SSO_REDIRECT_REFUSED(
            BROKEN,
            CLUSTER,
            "the identity provider has refused the redirect address of a login, so that login has"
                    + " failed",
            "register the redirect address for this client at the provider. It is the console's"
                    + " address in the browser, followed by v1/auth/oidc/callback"),
    SSO_CLOCK(
            BROKEN,
            OBSERVER,
            "the clocks of this node and the identity provider differ by {seconds} seconds, so"
                    + " valid tokens may be refused",
            "synchronize both clocks, for example with NTP"),
    SSO_CLAIM_MISSING(
            BROKEN,
            CLUSTER,
            "the identity provider has sent no claim '{claim}', so the user has no role.\n"
                    + "It has sent these claims: {claims}",
            "give the user a role at the provider, and let the provider add the roles to its"
                    + " tokens. If another claim has the roles, name it in"
                    + " nacos.core.auth.plugin.oidc.roles-claim"),
    SSO_CLAIM_UNREADABLE(
            BROKEN,
            CLUSTER,
            "Pharos cannot read roles from the claim '{claim}' of the identity provider, so the"
                    + " user gets no role from that claim:\n"
                    + "{reason}",
            "let the provider send the roles as a list of names. If another claim has the roles,"
                    + " name it in nacos.core.auth.plugin.oidc.roles-claim"),
    SSO_NO_RIGHTS(
            ADVICE,
            CLUSTER,
            "only {count} of {total} accounts from the identity provider have any rights, so"
                    + " other people can do nothing after they sign in.\n"
                    + "By default, Nacos lets everybody from the provider read and write all"
                    + " namespaces. Pharos gives only the permissions of their roles",
            "let each team and application sign in once, and grant permissions to the roles that"
                    + " `pharos user list` then shows.\n"
                    + "If some accounts should have no rights, list the wanted roles in"
                    + " pharos.auth.oidc.roles"),
    SSO_SETTING_IGNORED(
            ADVICE,
            OBSERVER,
            "Pharos ignores this setting, so it may refuse requests that Nacos accepts.\n"
                    + "Pharos always checks the nonce and the audience, and asks no external"
                    + " service for rights",
            "grant the needed permissions to roles in Pharos, and let the provider add Pharos'"
                    + " client id to the audience of its tokens. Then remove the setting"),
    SSO_IN_CLEAR(
            ADVICE,
            OBSERVER,
            "the connection to the identity provider is not encrypted, so an attacker in the"
                    + " network could forge logins",
            "use an https:// address in nacos.core.auth.plugin.oidc.issuer-uri"),
    AI_ENTRY_DAMAGED(
            WARNING,
            CLUSTER,
            "some skills, prompts, MCP servers or agents are damaged ({count}),"
                    + " because a configuration is missing or invalid.\nExamples: {names}",
            "roll the named configuration back in its history.\nOr delete the whole"
                    + " object with the API at /v3/admin/ai, and publish it again"),
    AI_ENTRY_IN_CLEAR(
            ADVICE,
            CLUSTER,
            "some skills, prompts, MCP servers or agents named cipher-* cannot be"
                    + " encrypted ({count}), because their configurations do not have that"
                    + " prefix.\nExamples: {names}",
            "move the secrets into a configuration named cipher-*, publish the object"
                    + " under another name, and delete the old object.\nA skill or prompt can"
                    + " keep its secrets if its new name is shorter"),
    CIPHER_IN_CLEAR(
            ADVICE,
            CLUSTER,
            "some configurations named cipher-* are stored unencrypted ({count}), so anybody who"
                    + " can read the storage can read them",
            "give the nodes a key file (pharos.encryption.key-file), and run `pharos encryption"
                    + " start`.\n"
                    + "Or publish these configurations again from a client that has an encryption"
                    + " plugin. A plugin does not encrypt the former versions in the history"),
    CIPHER_UNREADABLE(
            BROKEN,
            OBSERVER,
            "this node cannot decrypt some configurations ({count}), so it answers requests for"
                    + " them with status 503",
            "read one of these configurations. The 503 response names the missing key. Add that"
                    + " key to the key file (pharos.encryption.key-file).\n"
                    + "If the response says that the stored text is damaged, publish the"
                    + " configuration again with curl or a client"),
    KEY_MISSING(
            BROKEN,
            MACHINE,
            "this node does not have the key {key}, so it cannot publish configurations named"
                    + " cipher-*",
            "copy the key file from another node, and set {place} to its path"),
    KEY_FILE_UNREAD(
            "key-file-unusable",
            BROKEN,
            MACHINE,
            "the key file cannot be used, so the node cannot read or publish encrypted"
                    + " configurations:\n"
                    + "{reason}",
            "fix the key file; its path is in the setting {place}"),
    KEY_FILE_UNUSABLE(
            BROKEN,
            MACHINE,
            "the key file cannot be used, so the node cannot decrypt configurations after its"
                    + " next start:\n"
                    + "{reason}",
            "fix the key file; its path is in the setting {place}.\n"
                    + "The node has already loaded its keys, and can use them until it stops"),

    // Problems with gray releases, and with the protection and syntax check of namespaces.
    GRAY_OF_REMOVED(
            "gray-left-over",
            WARNING,
            CLUSTER,
            "{name} was deleted without its gray release, so clients still get a gray release of"
                    + " it.\n"
                    + "Configurations in this state: {count}",
            "stop the gray release with `pharos config gray {arguments} --stop`, or publish the"
                    + " configuration again.\n"
                    + "`pharos config list` shows all gray releases of a namespace"),
    GRAY_OF_CLOSED_REQUEST(
            "gray-left-over",
            WARNING,
            CLUSTER,
            "the change request for {name} was rejected or withdrawn without stopping its gray"
                    + " release, so clients still get a gray release of it.\n"
                    + "Configurations in this state: {count}",
            "stop the gray release with `pharos config gray {arguments} --stop`.\n"
                    + "`pharos config list` shows all gray releases of a namespace"),
    LISTENERS_PENDING(
            WARNING,
            OBSERVER,
            "some clients ({count} in total, such as {addresses}) have not listened since"
                    + " they have connected, so they may miss changes of configurations.\n"
                    + "After a reconnect, the Go SDK before 2.3 waits up to five"
                    + " minutes before it listens again, and the Rust SDK waits one"
                    + " minute",
            "keep these applications running, and wait. Upgrade the Go SDK to 2.3 or later.\n"
                    + "This finding disappears when the clients listen, or when their"
                    + " time is over. A client that only reads causes it too"),
    SUBSCRIBERS_SLOW(
            WARNING,
            OBSERVER,
            "some clients ({count} in total, such as {addresses}) do not acknowledge their"
                    + " pushes, so they may use old instance lists or configurations",
            "check whether these applications are frozen, short of CPU, or behind a slow network.\n"
                    + "The node repeats the pushes, and this finding disappears when"
                    + " the clients answer or disconnect"),
    RECEIVERS_LOST(
            BROKEN,
            CLUSTER,
            "{lost} of {all} clients disappeared soon after they received a change of"
                    + " {name}, so the change may have broken them.\n"
                    + "For example, {address} disconnected {seconds} s after it received the"
                    + " change. Configurations in this state: {names}",
            "check the logs of these applications. If the change is the cause, preview"
                    + " the rollback with `pharos config rollback {arguments}`, and then add"
                    + " --apply.\n"
                    + "In a protected namespace, add --request NOTE instead. Pharos never rolls"
                    + " back by itself. This finding disappears when the clients are back, or"
                    + " after 30 minutes"),
    GRAY_RECEIVERS_LOST(
            "receivers-lost",
            BROKEN,
            CLUSTER,
            "{lost} of {all} clients disappeared soon after they received the gray"
                    + " release of {name}, so its content may have broken them.\n"
                    + "For example, {address} disconnected {seconds} s after it received the"
                    + " change. Configurations in this state: {names}",
            "check the logs of these applications. If the gray release is the cause,"
                    + " stop it with `pharos config gray {arguments} --stop`.\n"
                    + "Pharos never stops a gray release by itself. This finding disappears when"
                    + " the clients are back, or after 30 minutes"),
    PROTECTION_LOST(
            BROKEN,
            CLUSTER,
            "only the database says that the namespace {place} is protected, so the namespace"
                    + " stays protected and no role is exempt.\n"
                    + "Either the data folders were lost, or an older backup or dump was restored",
            "to keep the protection, run `pharos namespace protect {place}` with the exempt roles"
                    + " that you want. To remove it, run `pharos namespace unprotect {place}`"),
    SYNTAX_CHECK_LOST(
            WARNING,
            CLUSTER,
            "only the database says that the syntax check is on for the namespace {place}, so the"
                    + " check stays on.\n"
                    + "Either the data folders were lost, or an older backup or dump was restored",
            "to keep the check, run `pharos namespace check-syntax {place}`. To turn it off, add"
                    + " --off to that command"),
    SAFEGUARD_NOT_STORED(
            WARNING,
            CLUSTER,
            "the database cannot store which namespaces are protected or have a syntax check, so"
                    + " losing the data folders would lose these settings:\n"
                    + "{reason}",
            "allow the database account to create, read and write the table pharos_safeguard. The"
                    + " statement that creates the table is in docs/reference/database.md"),

    // Problems with stored configurations.
    CONFIG_TOO_LARGE(
            BROKEN,
            CLUSTER,
            "clients cannot read {name} over gRPC, because its message would exceed their limit"
                    + " of {limit}.\n"
                    + "Configurations in this state: {count}",
            "publish a smaller content, or split the configuration"),
    ROW_UNREADABLE(
            BROKEN,
            CLUSTER,
            "the row {row} of the table {place} is not valid UTF-8, so clients do not get its"
                    + " contents.\n"
                    + "Rows in this state: {count}",
            "convert the row to UTF-8 with SQL, or delete it"),

    VERSION_UNREADABLE(
            WARNING,
            CLUSTER,
            "the row {row} of the table {place} is not valid UTF-8, so the history"
                    + " does not show that version.\n"
                    + "Rows in this state: {count}",
            "delete the row, or convert it to UTF-8 with SQL. A node shows a"
                    + " converted row after its next start"),
    ROWS_LEFT_OVER(
            ADVICE,
            CLUSTER,
            "the table {place} has rows that Nacos 3.3 does not read, so they may belong to"
                    + " deleted configurations or stopped gray releases.\n"
                    + "Pharos serves such a row unless its src_user is nacos_namespace_migrate",
            "check the rows, and set the tenant_id to 'public' for each configuration that you"
                    + " still need.\n"
                    + "Then disable the remaining rows with this statement, which keeps their"
                    + " contents:"
                    + " UPDATE {place} SET data_id = CONCAT(id, ':', group_id, ':', data_id),"
                    + " group_id = '' WHERE id IN ({ids}). To keep a gray release, start"
                    + " it again afterwards"),
    DERBY_UNREAD(
            BROKEN,
            MACHINE,
            "Pharos cannot read the embedded database of Nacos in {place}, so clients do not get"
                    + " the configurations in it",
            "start Nacos on this data again, start Pharos with another data folder, and copy the"
                    + " data with `pharos migrate import --nacos HOST:PORT` or a link.\n"
                    + "If you have copied the data already, or do not need it, rename or remove"
                    + " {place} and restart the node"),

    // Problems with the database.
    STORE_NOT_SHARED(
            "store-differs",
            NO_WRITES,
            CLUSTER,
            "node {place} does not use the store of the cluster, so it is not ready and serves no"
                    + " configurations:\n"
                    + "it is configured for {own}, but the cluster keeps its configurations in"
                    + " {cluster}",
            "give {place} the database settings of the other members, and restart it.\n"
                    + "If the cluster uses the data folder instead of a database, remove the"
                    + " database settings from that node, or set EMBEDDED_STORAGE=embedded in its"
                    + " container"),
    STORES_SPLIT(
            "store-differs",
            NO_WRITES,
            CLUSTER,
            "two nodes use different stores, so clients get different answers from them:\n"
                    + "{place} serves configurations from {theirs}, and {node} serves them from"
                    + " {ours}",
            "give all members the same database settings, and restart the members that you"
                    + " changed"),
    STORE_MOVE_UNFINISHED(
            BROKEN,
            CLUSTER,
            "the cluster is migrating to a database, so configuration changes are not shared with"
                    + " the members that still use the data folder: {nodes}",
            "add the database to the settings of these members, and restart them one by one"),
    STORE_NOT_SWITCHED(
            "store-not-used",
            ADVICE,
            MACHINE,
            "{place} names a database, but this node has kept its configurations in its data"
                    + " folder until now, so it does not switch to the database automatically",
            "to switch to the database, set SPRING_DATASOURCE_PLATFORM=mysql on each node. To"
                    + " keep using the data folder, set EMBEDDED_STORAGE=embedded (see"
                    + " docs/reference/database.md)"),
    STORE_UNUSABLE(
            "store-not-used",
            BROKEN,
            MACHINE,
            "the database settings cannot be used, so this node serves the configurations in its"
                    + " data folder instead:\n"
                    + "{reason}",
            "correct the database settings.\n"
                    + "This node runs only because it already has configurations. A node with an"
                    + " empty data folder would not start with these settings"),
    STORE_REFUSED(
            "store-not-used",
            NO_WRITES,
            MACHINE,
            "the database settings cannot be used, so the node does not start:\n"
                    + "{reason}. Without the database, the node would tell clients that their"
                    + " configurations do not exist",
            "correct the database settings.\n"
                    + "A node can start with wrong database settings only if its data folder"
                    + " already contains configurations"),
    DATABASE_DENIED(
            NO_WRITES,
            OBSERVER,
            "the database refuses the account, so configurations cannot be changed:\n" + "{reason}",
            "correct db.user and db.password, and restart the node. Or grant that account access"
                    + " to the database in db.url.0.\n"
                    + "While other nodes can use the database, an affected node is not ready, and"
                    + " it also refuses reads of configurations"),
    CONNECTIONS_EXHAUSTED(
            "database-unusable",
            NO_WRITES,
            OBSERVER,
            "the database has reached its connection limit, so configurations cannot be"
                    + " changed:\n"
                    + "{reason}",
            "close other connections to the database, or raise its connection limit.\n"
                    + "The node then reconnects automatically"),
    DATABASE_UNREACHABLE(
            NO_WRITES,
            OBSERVER,
            "the database is unreachable or does not answer in time, so configurations cannot be"
                    + " changed:\n"
                    + "{reason}",
            "start the database, or find out why the database or the network is slow.\n"
                    + "The node then recovers automatically. If db.url.0 is wrong, correct it and"
                    + " restart the node"),
    DATABASE_UNUSABLE(
            NO_WRITES,
            OBSERVER,
            "the database accepts no writes, so configurations cannot be changed:\n" + "{reason}",
            "fix the problem that the database reports.\n"
                    + "The node then recovers automatically. If db.url.0 points to a replica or to"
                    + " the wrong database, correct it and restart the node"),
    NEW_CONNECTIONS_DENIED(
            "database-refuses-connections",
            BROKEN,
            OBSERVER,
            "the database refuses the account or its password for new connections, so"
                    + " configuration changes will fail when a node has to reconnect:\n"
                    + "{reason}",
            "restore the account and its password in the database. Or correct db.user and"
                    + " db.password, and restart the nodes one by one"),
    NEW_CONNECTIONS_EXHAUSTED(
            "database-refuses-connections",
            BROKEN,
            OBSERVER,
            "the database has reached its connection limit, so configuration changes will fail"
                    + " when a node has to reconnect:\n"
                    + "{reason}",
            "close other connections to the database, or raise its connection limit"),
    NEW_CONNECTIONS_FAIL(
            "database-refuses-connections",
            BROKEN,
            OBSERVER,
            "new connections to the database fail, so configuration changes will fail when a node"
                    + " has to reconnect:\n"
                    + "{reason}",
            "check the database, and any proxy or firewall in front of it"),
    DATABASE_REPLACED(
            NO_WRITES,
            OBSERVER,
            "the database was recreated or replaced, so this node refuses changes of"
                    + " configurations and serves its own copy ({count} configurations, revision"
                    + " {revision}).\n"
                    + "The node has stopped syncing with the database, because the table"
                    + " pharos_state shows the replacement",
            "if a dump is being loaded, wait until it has finished. To keep this node's copy, run"
                    + " `pharos database write-back{options}` on the node with the highest"
                    + " revision. To use the contents of the database instead, run `pharos"
                    + " database accept-loss{options}`.\n"
                    + "The copy has no history. If the old database still works, restore its URL,"
                    + " and move the data with a backup"),
    REMOVALS_HELD(
            NO_WRITES,
            OBSERVER,
            "{removed} configurations disappeared from the tables at the same time, so this node"
                    + " refuses changes of configurations and serves its own copy ({count}"
                    + " configurations, revision {revision}).\n"
                    + "The node has stopped syncing with the database",
            "if a dump is being loaded, wait until it has finished. To keep this node's copy, run"
                    + " `pharos database write-back{options}` on the node with the highest"
                    + " revision. To use the contents of the database instead, run `pharos"
                    + " database accept-loss{options}`"),
    FAILOVER_HELD(
            "database-failover-held",
            NO_WRITES,
            OBSERVER,
            "the nodes cannot safely fail over to the database server"
                    + " {server}, so configurations cannot be changed:\n{reason}",
            "if the primary or the missing nodes can return, start them. If"
                    + " the primary is lost, make sure that it stays stopped, and run"
                    + " `pharos database write-back{options}`.\nThe command makes"
                    + " that server the primary, and writes the missing "
                    + "publications and deletions to "
                    + "it. A namespace that was removed shortly before "
                    + "the failover may return"),
    DATABASE_FAILED_OVER(
            WARNING,
            OBSERVER,
            "the database has failed over, so the nodes have switched to "
                    + "another server, at {server}",
            "if the former primary returns, make it a replica of the new primary. A"
                    + " member of a Galera cluster needs no action.\n"
                    + "If the former primary has changes that were not replicated, first rebuild"
                    + " it from a copy of the new primary. This finding disappears after an hour,"
                    + " or when the node restarts"),
    CONFIGS_HELD(
            LOSS_AHEAD,
            CLUSTER,
            "running applications may have the last copy of some configurations"
                    + " ({count} in total), because this new or restored store does not know"
                    + " their contents.\n"
                    + "Pharos holds these configurations until {time}: it tells these"
                    + " applications nothing. After that time, they get the store's version, or"
                    + " lose the configuration. The held configurations are: {configs}",
            "keep the applications running, and run `pharos config recover` to see"
                    + " which contents they can return.\n"
                    + "There are three ways out. `pharos config recover --apply` publishes the"
                    + " contents of the applications. You can also publish each configuration"
                    + " yourself. If the store is right, `pharos config recover --discard` shows"
                    + " how to give up the copies"),
    CHANGES_LOST(
            LOSS,
            OBSERVER,
            "the database has reverted to an earlier state, so recent changes of "
                    + "configurations and accounts are lost.\n"
                    + "Either a lagging replica became the primary, or an older dump was "
                    + "restored",
            "{node} has saved the lost versions in these folders, newest first: "
                    + "{folders}. In that order, import each zip file with `pharos config "
                    + "import FILE --namespace ID --policy recover --apply --force`. The "
                    + "command skips each configuration that has changed since the loss.\n"
                    + "Each file name begins with the namespace ID. If a namespace was lost, "
                    + "create it first. In a protected namespace, use --request NOTE instead of"
                    + " --apply. The subfolder gray contains gray releases, which you must "
                    + "publish again manually. Deleted configurations, removed users and old "
                    + "passwords may be back, so check `pharos audit` and `pharos user list`. "
                    + "This finding disappears after a day, or when the node restarts"),
    REMOVALS_LOST(
            "changes-lost",
            LOSS,
            OBSERVER,
            "the database has reverted to an earlier state, so recent changes of "
                    + "configurations and accounts are lost.\n"
                    + "Either a lagging replica became the primary, or an older dump was "
                    + "restored",
            "no content needs to be imported.\n"
                    + "Deleted configurations, removed users and old passwords may be back, so "
                    + "check `pharos audit` and `pharos user list`. This finding disappears "
                    + "after a day, or when the node restarts"),
    VERSIONS_DROPPED(
            "changes-lost",
            LOSS,
            OBSERVER,
            "the database lost data and an operator decided how to continue, so this node has"
                    + " discarded its versions of {count} configurations",
            "{node} has saved the lost versions in these folders, newest first: "
                    + "{folders}. In that order, import each zip file with `pharos config "
                    + "import FILE --namespace ID --policy recover --apply --force`. The "
                    + "command skips each configuration that has changed since the loss.\n"
                    + "Each file name begins with the namespace ID. If a namespace was lost, "
                    + "create it first. In a protected namespace, use --request NOTE instead of"
                    + " --apply. The subfolder gray contains gray releases, which you must "
                    + "publish again manually. Deleted configurations, removed users and old "
                    + "passwords may be back, so check `pharos audit` and `pharos user list`. "
                    + "This finding disappears after a day, or when the node restarts"),

    // Problems with the node and its machine.
    SETTING_UNKNOWN(
            ADVICE,
            OBSERVER,
            "{place} looks like a database or login setting, but Pharos does not recognize it, so"
                    + " it has no effect",
            "correct the name of the setting or remove the setting, and restart this node. All"
                    + " settings are listed in docs/reference/settings.md"),
    SETTING_DIFFERS(
            WARNING,
            CLUSTER,
            "the setting {place} differs between the members, so they treat the same request"
                    + " differently:\n"
                    + "it is {values}",
            "set the same value on all members, and restart the members that you changed"),
    SECURITY_DIFFERS(
            INSECURE,
            CLUSTER,
            "the setting {place} differs between the members, so a request that one member"
                    + " refuses may be allowed by another member:\n"
                    + "it is {values}",
            "set the same value on all members now, and restart the members that you changed"),
    SETTINGS_UNUSABLE(
            NO_WRITES,
            MACHINE,
            "the settings cannot be used, so the node cannot start:\n" + "{reason}",
            "correct the setting.\n"
                    + "If you start the node with options, pass the same options to `pharos"
                    + " doctor`"),
    PORT_TAKEN(
            NO_WRITES,
            MACHINE,
            "port {port} is taken by {owner}, so the node cannot start",
            "stop that program, or choose another port with {key}"),
    FOLDER_LOCKED(
            NO_WRITES,
            MACHINE,
            "another node is already running on the data folder {place}: {owner}, so this node"
                    + " cannot start",
            "stop the other node, or give this node a different folder with --data (or with"
                    + " --home if you use startup.sh)"),
    NODE_SILENT(
            "folder-locked",
            NO_WRITES,
            MACHINE,
            "a process has locked the data folder {place}, but does not respond like a node:"
                    + " {owner}, so the folder cannot be used",
            "if that process is a backup, a restore or a starting node, wait for it. If it is a"
                    + " paused node (`ps` shows the state T), resume it with `kill -CONT PID`."
                    + " Otherwise, stop the process and start the node again"),
    FOLDER_NOT_WRITABLE(
            NO_WRITES,
            MACHINE,
            "the data folder {place} is not writable, so the node cannot start:\n" + "{reason}",
            "give this user write access to the folder, or choose another folder with --data (or"
                    + " with --home if you use startup.sh)"),
    RESTORE_UNFINISHED(
            NO_WRITES,
            MACHINE,
            "a restore into {place} did not finish, so the node cannot start",
            "run the restore again with --force"),
    FOLDER_DAMAGED(
            NO_WRITES,
            MACHINE,
            "the data folder is damaged, so the node cannot start:\n" + "{reason}",
            "restore the data folder from a backup, or empty it"),
    DISK_NEARLY_FULL(
            WARNING,
            MACHINE,
            "the disk of {place} has less than {size} MB free, so the node may soon refuse writes"
                    + " to its data folder",
            "free up space on that disk, but do not delete any file in the data folder"),
    DISK_FULL(
            NO_WRITES,
            MACHINE,
            "the disk of {place} is full, so the node refuses writes to its data folder",
            "free up space on that disk, but do not delete any file in the data folder.\n"
                    + "A running node then recovers automatically, and a stopped node can be"
                    + " started again"),
    DISK_SLOW(
            NO_WRITES,
            MACHINE,
            "the disk is very slow, so writes through this node are delayed or refused:\n"
                    + "a write to the Raft log took {millis} ms or more",
            "find out what else is using the disk, or move the data folder to a faster disk"),
    DISK_FAILED(
            NO_WRITES,
            MACHINE,
            "the Raft log cannot be written, so the node refuses writes to its data folder:\n"
                    + "{reason}",
            "repair the disk that holds the data folder, and then restart this node"),
    WRITES_REFUSED(
            NO_WRITES,
            MACHINE,
            "the Raft log of this node accepts no entries, so the node refuses writes to its data"
                    + " folder:\n"
                    + "{reason}",
            "fix the reported cause; the node's log file has the details"),
    NODE_DEGRADED(
            NO_WRITES,
            MACHINE,
            "this node is degraded, so it refuses durable writes:\n" + "{reason}",
            "run `pharos doctor` again in a moment, because the node may only be starting or"
                    + " catching up.\n"
                    + "If the problem persists, see the node's log file for details"),
    NODE_NOT_READY(
            BROKEN,
            MACHINE,
            "this node is not ready, so it sends its clients to other nodes:\n" + "{reason}",
            "fix the reported cause"),
    HEAP_TOO_SMALL(
            "too-little-memory",
            NO_WRITES,
            MACHINE,
            "too little memory: the maximum heap is {heap} MB, so the node cannot start",
            "increase the heap to at least {least} MB with JVM_XMX, or with -Xmx in JAVA_OPT"),
    HEAP_TOO_LARGE(
            "too-little-memory",
            NO_WRITES,
            MACHINE,
            "too little memory: this machine or container has {limit} MB, and the heap alone may"
                    + " use {heap} MB, so the node cannot start",
            "add memory or lower JVM_XMX. The node needs {rest} MB in addition to the heap"),
    FEW_OPEN_FILES(
            "too-few-open-files",
            ADVICE,
            MACHINE,
            "this process can open only {count} files and connections, so further clients cannot"
                    + " connect.\n"
                    + "Each client needs one connection",
            "raise the limit to at least {least}. Run `ulimit -n 65536` as root before you start"
                    + " the node, or set LimitNOFILE in the systemd unit"),
    MEMORY_NEARLY_FULL(
            BROKEN,
            OBSERVER,
            "{place} use more than {percent} % of their memory limit of {size} ({key}), so"
                    + " changes will soon be refused",
            "remove data that you no longer need, or give the node a larger heap (JVM_XMX).\n"
                    + "In a cluster, increase the heap on every node, because the smallest heap"
                    + " sets the limit"),
    OVERLOADED(
            "node-overloaded",
            BROKEN,
            MACHINE,
            "this node is overloaded, so it refuses some connections or large requests:\n"
                    + "{reason}",
            "give the node a larger heap (JVM_XMX), or spread the clients over more nodes.\n"
                    + "The metric pharos_memory_taken_bytes shows what uses the memory"),
    CLIENT_OVER_SHARE(
            BROKEN,
            OBSERVER,
            "this client has reached its memory limit for {kind}, so it cannot register more.\n"
                    + "The limit is {size} per client ({key}). The client can register more only"
                    + " when all clients together use {percent} % or less of the node's memory"
                    + " limit",
            "check what the client registers, or give the node a larger heap"),
    DNS_NAME_AMBIGUOUS(
            BROKEN,
            CLUSTER,
            "DNS answers SERVFAIL for {place}, because the service names {one} and {other} differ"
                    + " only in upper and lower case",
            "register the instances of one of these services under a different name"),
    DNS_NAMESPACE_UNKNOWN(
            BROKEN,
            OBSERVER,
            "DNS is configured to serve the namespace {place}, but that namespace does not exist"
                    + " and has no services, so no name resolves in it",
            "set nacos.naming.dns.namespace to the namespace's id (not its name), or create the"
                    + " namespace"),
    NACOS_WOULD_REFUSE(
            ADVICE,
            OBSERVER,
            "a client or a configuration in the namespace \"{place}\" uses a value"
                    + " that Nacos 2.5.1 refuses, so it may be a mistake:"
                    + " {example}\nPharos accepts the value. It may"
                    + " be a placeholder that was not filled in",
            "if the value is a mistake, correct the settings of the client, or remove"
                    + " the configuration. Otherwise you need to change the value only before"
                    + " you move to Nacos 2.5.1 or newer"),
    NAMESPACE_NAME_USED(
            BROKEN,
            OBSERVER,
            "some clients are configured with the namespace name \"{place}\" instead of the"
                    + " namespace id, so they get no configurations or services from that"
                    + " namespace: {clients}",
            "set the namespace of these clients to the id {id}, and restart them"),
    INSTANCES_UNCONFIRMED(
            DEGRADED,
            CLUSTER,
            "{event}, so unconfirmed instances ({count} in total) stay listed; the first of"
                    + " them expires at {time}.\n"
                    + "Consumers still call these instances, although some may be dead. The"
                    + " affected services are: {services}",
            "check that these providers are running, and that they can reach {target}. If you"
                    + " know that the instances are dead, run `pharos service"
                    + " remove-unconfirmed`"),
    INSTANCES_OF_MISSING_NODE(
            "instances-unconfirmed",
            WARNING,
            CLUSTER,
            "a node is unreachable, so unconfirmed instances ({count} in total) stay"
                    + " listed; the first of them expires at {time}.\n"
                    + "Consumers still call these instances, although some may be dead. The"
                    + " affected services are: {services}",
            "start the missing node, or repair the network between the nodes. If you"
                    + " know that the instances are dead, run `pharos service"
                    + " remove-unconfirmed`"),
    INSTANCES_NOT_CHECKED(
            ADVICE,
            CLUSTER,
            "some persistent instances ({count} in total) are outside the networks allowed for"
                    + " health checks, so they are not checked and keep their last health"
                    + " status.\n"
                    + "The console and the log file list them",
            "add the network of these instances to {place} on all nodes, or set the health"
                    + " checker of their service cluster to NONE"),
    INSTANCE_HIDDEN(
            WARNING,
            CLUSTER,
            "clients do not get the instance {address} of {service}, because its address was"
                    + " disabled before the instance registered.\n"
                    + "Number of such instances: {count}",
            "run `pharos service enable {arguments}`.\n"
                    + "If the instance must stay disabled, confirm that with `pharos service"
                    + " disable {arguments}`"),
    WEBHOOK_FAILING(
            BROKEN,
            CLUSTER,
            "the last {count} attempts to deliver to the webhook {place} have failed, so its"
                    + " receiver gets no events",
            "run `pharos webhook list` to see the reason. Then repair the receiver, or change or"
                    + " remove the webhook.\n"
                    + "Its events stay queued until then"),
    WEBHOOK_DROPPED(
            LOSS,
            CLUSTER,
            "events for the webhook {place} were dropped because the queue was full ({count} in"
                    + " total)",
            "repair the receiver of the webhook. To see which publications it missed, look at the"
                    + " configuration history.\n"
                    + "This finding disappears after a day, or when you run `pharos webhook change"
                    + " {place}`"),
    LINK_UNREACHABLE(
            BROKEN,
            CLUSTER,
            "the link {place} cannot use the other side, so nothing is copied.\n"
                    + "Copied instances that stay listed here until the grace period ends:"
                    + " {count}",
            "run `pharos link status {place}` to see the reason and the age of the copies.\n"
                    + "The link keeps trying to connect. If the address of the other side has"
                    + " changed, correct it with `pharos link change {place} --to ADDRESS`"),
    LINK_LOGIN_REFUSED(
            BROKEN,
            CLUSTER,
            "the link {place} has no login that the other side accepts, so nothing is copied.\n"
                    + "Copied instances that stay listed here until the grace period ends:"
                    + " {count}",
            "set the login of an administrator of the other side with `pharos link change {place}"
                    + " --user NAME`.\n"
                    + "`pharos link status {place}` shows the reason. A Nacos that has just"
                    + " started refuses all logins for some seconds"),
    LINK_LOGIN_OUTDATED(
            "link-login-refused",
            WARNING,
            CLUSTER,
            "the other side no longer accepts the password of the link {place}, so the link will"
                    + " stop when it must log in again",
            "set the new password with `pharos link change {place} --user NAME`"),
    LINK_EMPTY_LISTS(
            BROKEN,
            CLUSTER,
            "the other side of the link {place} suddenly lists no instances for some services, so"
                    + " their copies here may be out of date.\n"
                    + "Copied instances that stay listed here until the grace period ends:"
                    + " {count}",
            "check whether the other side has restarted or lost its clients.\n"
                    + "If you have stopped these instances on purpose, run `pharos link change"
                    + " {place} --grace 0` to remove the copies now, and then set the grace period"
                    + " again"),
    LINK_NOT_IN_SYNC(
            BROKEN,
            CLUSTER,
            "the link {place} has problems with instances or configurations ({count} in total),"
                    + " so clients may get different answers on the two sides",
            "run `pharos link status {place}` to see each of them with its reason"),
    CONSOLE_PORT(
            BROKEN,
            MACHINE,
            "the console port could not be opened, so the console is not available on that"
                    + " port:\n"
                    + "{reason}",
            "choose another port, or set the port to 0 to turn it off. The console API is also"
                    + " available on server.port");

    private static final String UNREACHED = "entry-";

    private final String code;
    private final Impact impact;
    private final Scope scope;

    @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
    private final Phrase cause;

    @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
    private final Phrase remedy;

    /** Declares a kind whose code is its name in lower case, with hyphens. */
    FindingKind(Impact impact, Scope scope, String cause, String remedy) {
        this("", impact, scope, cause, remedy);
    }

    /** Declares a kind whose code differs from its name, such as a variant of another kind. */
    FindingKind(String code, Impact impact, Scope scope, String cause, String remedy) {
        this(code, impact, scope, new Phrase(cause), new Phrase(remedy));
    }

    FindingKind(String code, Impact impact, Scope scope, Phrase cause, Phrase remedy) {
        this.code = code.isEmpty() ? name().toLowerCase(Locale.ROOT).replace('_', '-') : code;
        this.impact = impact;
        this.scope = scope;
        this.cause = cause;
        this.remedy = remedy;
    }

    public String code() {
        return code;
    }

    public Impact impact() {
        return impact;
    }

    public Scope scope() {
        return scope;
    }

    /** Returns whether this kind says that a listed node is down or cut off. */
    public boolean isMissingNode() {
        return code.startsWith(UNREACHED);
    }

    /** Returns whether this kind is found only after the problem has lasted for several seconds. */
    boolean hasLasted() {
        return this == NETWORK_SLOW;
    }

    /** Returns the text that describes the problem, with its placeholders not yet filled in. */
    public Statement cause() {
        return Statement.parse(cause);
    }

    /**
     * Returns the text that says how to fix the problem, with its placeholders not yet filled in.
     */
    public Statement remedy() {
        return Statement.parse(remedy);
    }

    /** Creates a report of this problem. Fill its other placeholders with {@code with}. */
    public Finding at(Object place) {
        return new Finding(
                        this,
                        Phrase.of(place),
                        cause(),
                        remedy(),
                        Optional.empty(),
                        Optional.empty())
                .with("place", place);
    }
}
