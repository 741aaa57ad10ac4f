package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rendered resources of the Helm chart, which plain processes cannot show. */
final class HelmChartTest {
    @Test
    void passesTheLinterWithAllItsParts() throws Exception {
        Programs.output(
                Map.of(),
                "helm",
                "lint",
                "--strict",
                RenderedChart.FOLDER,
                "--set=image.repository=own:5000/pharos,image.pullSecrets={pull}",
                "--set=podMonitor.enabled=true,podMonitor.tlsConfig.serverName=pharos",
                "--set=backup.enabled=true,backup.existingClaim=b,backup.existingSecret=b",
                "--set=mysql.host=db,mysql.existingSecret=db,storage.className=fast",
                "--set=antiAffinity=preferred,nodeSelector.disk=ssd,tolerations[0].operator=Exists",
                "--set=env[0].name=JVM_XMX,env[0].value=1g,priorityClassName=high",
                "--set=volumes[0].name=tls,volumes[0].secret.secretName=tls",
                "--set=volumeMounts[0].name=tls,volumeMounts[0].mountPath=/tls");
    }

    @Test
    void letsNodesMeetBeforeTheyAreReady() throws Exception {
        RenderedChart chart = RenderedChart.with();
        Document names =
                chart.resource("Service", chart.statefulSet().text("serviceName")).at("spec");

        assertThat(chart.statefulSet().text("podManagementPolicy")).isEqualTo("Parallel");
        assertThat(names.text("clusterIP")).isEqualTo("None");
        assertThat(names.text("publishNotReadyAddresses")).isEqualTo("true");
        assertThat(names.items("ports"))
                .map(port -> port.text("port"))
                .containsExactly("8848", "9848", "7848");
        assertThat(chart.resource("Service", "pharos").items("spec", "ports"))
                .map(port -> port.text("port"))
                .containsExactly("8848", "9848");
        assertThat(chart.statefulSet().textMap("template", "metadata", "labels"))
                .containsAllEntriesOf(names.textMap("selector"))
                .containsAllEntriesOf(
                        chart.resource("PodDisruptionBudget", "pharos")
                                .textMap("spec", "selector", "matchLabels"));
    }

    @Test
    void waitsLongForTheMajorityButNotForANodeThatHangs() throws Exception {
        RenderedChart chart = RenderedChart.with();
        String grace = "terminationGracePeriodSeconds";

        assertThat(chart.pod().text(grace)).isEqualTo(String.valueOf(45 + 30 + 43_200 + 15));
        assertThat(RenderedChart.with("majorityWaitSeconds=null").pod().text(grace))
                .as("with the values of an older chart")
                .isEqualTo(chart.pod().text(grace));
        assertThat(chart.container().text("livenessProbe", grace)).isEqualTo("15");
        assertThat(
                        chart.resource("PodDisruptionBudget", "pharos")
                                .text("spec", "unhealthyPodEvictionPolicy"))
                .isEqualTo("AlwaysAllow");
    }

    @Test
    void restartsPodsForNewSettingsButNotForMoreReplicas() throws Exception {
        Document pod = RenderedChart.with().statefulSet().at("template");

        assertThat(RenderedChart.with("replicas=5").statefulSet().at("template")).isEqualTo(pod);
        assertThat(RenderedChart.with("settings.maxContent=1MB").statefulSet().at("template"))
                .isNotEqualTo(pod);
    }

    @Test
    void passesSettingsAsTheyAreWritten() throws Exception {
        RenderedChart chart =
                RenderedChart.with("settings.size=10000000", "settings.word=a\\\\b: #c");
        Properties settings = new Properties();

        settings.load(
                new StringReader(
                        chart.resource("ConfigMap", "pharos").text("data", "custom.properties")));

        assertThat(settings).isEqualTo(Map.of("size", "10000000", "word", "a\\b: #c"));
    }

    @Test
    void takesBackupsInAPodThatNoServiceSelects() throws Exception {
        RenderedChart chart =
                RenderedChart.with(
                        "backup.enabled=true,backup.existingClaim=b,backup.existingSecret=b",
                        "backup.keep=7,backup.args={--cacert=/tls/ca.crt},probeScheme=HTTPS");
        Document pod =
                chart.resource("CronJob", "pharos-backup")
                        .at("spec", "jobTemplate", "spec", "template");

        assertThat(pod.at("spec", "containers").named("backup").texts("args"))
                .containsExactly(
                        "backup",
                        "/backups/pharos.backup",
                        "--keep=7",
                        "--server=https://pharos.shop.svc.cluster.local:8848/nacos",
                        "--cacert=/tls/ca.crt");
        assertThat(chart.resource("Service", "pharos").textMap("spec", "selector").entrySet())
                .anyMatch(label -> !pod.textMap("metadata", "labels").entrySet().contains(label));
        assertThat(RenderedChart.with("backup=null").resources())
                .as("with the values of an older chart")
                .noneMatch(one -> one.text("kind").equals("CronJob"));
    }

    @Test
    void passesThePreviousSecret() throws Exception {
        assertThat(
                        RenderedChart.with("previousSecret=old")
                                .container()
                                .at("env")
                                .named("PHAROS_CLUSTER_PREVIOUS_SECRET")
                                .text("valueFrom", "secretKeyRef", "name"))
                .isEqualTo("old");
    }

    @Test
    void generatesNoSecretBesideAnExistingOne() throws Exception {
        RenderedChart chart = RenderedChart.with("existingSecret=own");

        assertThat(chart.resources()).map(one -> one.text("kind")).doesNotContain("Secret");
        assertThat(
                        chart.container()
                                .at("env")
                                .named("PHAROS_CLUSTER_SECRET")
                                .text("valueFrom", "secretKeyRef", "name"))
                .isEqualTo("own");
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, DB_URL_0, 'jdbc:postgresql://a:7000,b:7000/nacos'",
        "mysql, MYSQL_SERVICE_HOST, 'a:7000,b'"
    })
    void givesThePortToEachHost(String kind, String variable, String value) throws Exception {
        RenderedChart chart =
                RenderedChart.with(
                        "%1$s.host=a\\,b,%1$s.port=7000,%1$s.existingSecret=db".formatted(kind));

        assertThat(chart.container().at("env").named(variable).text("value")).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql.port=6432, db:6432/nacos",
        "'postgresql.port=null,postgresql.database=null,postgresql.schema=null', db:5432/nacos",
        "postgresql.schema=a&b, db:5432/nacos?currentSchema=a%26b",
        "postgresql.parameters=ssl=true, db:5432/nacos?ssl=true",
        "'postgresql.schema=a,postgresql.parameters=b=c', db:5432/nacos?currentSchema=a&b=c"
    })
    void buildsTheUrlOfPostgresql(String values, String address) throws Exception {
        RenderedChart chart =
                RenderedChart.with("postgresql.host=db,postgresql.existingSecret=db", values);

        assertThat(chart.container().at("env").named("DB_URL_0").text("value"))
                .isEqualTo("jdbc:postgresql://" + address);
    }

    @Test
    void usesMysqlWithTheValuesOfAnOlderChart() throws Exception {
        RenderedChart chart =
                RenderedChart.with("mysql.host=db,mysql.existingSecret=db,postgresql=null");

        assertThat(chart.container().items("env"))
                .map(variable -> variable.text("name"))
                .contains("MYSQL_SERVICE_HOST")
                .doesNotContain("DB_URL_0");
    }

    @ParameterizedTest
    @CsvSource({
        "image.repository=, no image is published",
        "replicas=2, replicas",
        "backup.enabled=true, backup.existingSecret is missing",
        "'backup.enabled=true,backup.existingSecret=b', backup.existingClaim is missing",
        "backup.keep=0, /backup/keep",
        "replicaCount=5, replicaCount",
        "mysql.host=db, mysql.existingSecret is missing",
        "mysql.existingSecret=db, mysql.host is missing",
        "mysql.host=db:3307, /mysql/host",
        "postgresql.host=db, postgresql.existingSecret is missing",
        "postgresql.existingSecret=db, postgresql.host is missing",
        "postgresql.host=db:5433, /postgresql/host",
        "'mysql.host=a,postgresql.host=b', mysql.host and postgresql.host are both set",
        "image.repository=own/pharos:1, /image/repository",
        "storage.size=50GB, /storage/size",
        "resources.limit.memory=8Gi, limit",
        "env[0].JVM_XMX=2g, /env/0",
        "settings.server\\.port=9000, the value port",
        "settings.server\\.ssl\\.client-auth=need, refuse the probes",
        "'settings.server\\.ssl\\.enabled=true,"
                + "settings.nacos\\.remote\\.server\\.rpc\\.tls\\.compatibility=false',"
                + " probeScheme"
    })
    void refuses(String value, String message) throws Exception {
        ProcessResult result = RenderedChart.template(value);

        assertThat(result.status()).isOne();
        assertThat(result.text()).contains(message);
    }
}
