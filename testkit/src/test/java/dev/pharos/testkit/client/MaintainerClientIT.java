package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** nacos-maintainer-client: the calls of operators' tools, with an administrator's login. */
@UnderTest(ClientRelease.MAINTAINER)
@Thorough
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MaintainerClientIT {
    private static final String OK = "'ok'";
    private static final String TRUE = "true";

    private ClientFixture fixture;
    private ClientProcess client;

    @BeforeAll
    void logIn() {
        fixture = new ClientFixture("maintainer", "pharos.auth.first-admin=false");
        fixture.curl().ask("POST", "/v1/auth/users/admin", "password", "secret");
        client = fixture.clientWithAccount(ClientRelease.MAINTAINER, "client", "nacos", "secret");
    }

    @AfterAll
    void stop() {
        fixture.close();
    }

    @Test
    @DisplayName("configurations")
    void publishesFindsClonesAndRemoves() {
        String key = "'app.yaml','G','public'";
        expect("publishConfig", key + ",'a: 1','shop','ann','x,y','first','yaml'", TRUE);
        expect("getConfig", key, "'content':'a: 1'", "'type':'yaml'", "'appName':'shop'");
        expect("listConfigs", "'public'", "'dataId':'app.yaml'");
        expect("searchConfigs", "'app','G','public'", "'totalCount':1");
        expect("getConfigListByNamespace", "'public'", "'dataId':'app.yaml'");
        expect("getListeners", key + ",true", "'listenersStatus':{}");
        expect(
                "getAllSubClientConfigByIp",
                "'127.0.0.1',true,'public',true",
                "'listenersStatus':{}");

        expect("publishBetaConfig", key + ",'a: 2','shop','ann','','','yaml','127.0.0.9'", TRUE);
        expect("queryBeta", key, "'content':'a: 2'", "127.0.0.9");
        expect("stopBeta", key, TRUE);

        String id = id(call("getConfig", key));
        String clone = "[{'configId':" + id + ",'targetDataId':'copy','targetGroupName':'C'}]";
        expect("cloneConfig", "'public'," + clone + ",'ann','ABORT'", "'succCount':1");
        expect("deleteConfigs", "[" + id(call("getConfig", "'copy','C','public'")) + "]", TRUE);
        expect("deleteConfig", key, TRUE);
        assertThat(error("getConfig", key)).contains("ErrCode:404");
    }

    @Test
    @DisplayName("metadata")
    void changesDescriptionAndTags() {
        String key = "'described','M','public'";
        expect("publishConfig", key + ",'{}','shop','ann','x','first','json'", TRUE);
        expect("updateConfigMetadata", key + ",'second','y,z'", TRUE);
        expect("getConfig", key, "'desc':'second'", "'configTags':'y,z'", "'type':'json'");
        expect("updateConfigMetadata", key + ",'third',null", TRUE);
        expect("getConfig", key, "'desc':'third'", "'configTags':'y,z'", "'content':'{}'");
        assertThat(error("updateConfigMetadata", "'absent','M','public','d','t'"))
                .contains("ErrCode:404");
    }

    @Test
    @DisplayName("history")
    void readsFormerContents() {
        String key = "'changed','H','public'";
        expect("publishConfig", key + ",'one'", TRUE);
        expect("publishConfig", key + ",'two'", TRUE);
        String rows = expect("listConfigHistory", key + ",1,10", "'totalCount':2");
        expect("getConfigHistoryInfo", key + "," + id(rows), "'content':'one'");
        expect(
                "getPreviousConfigHistoryInfo",
                key + "," + id(call("getConfig", key)),
                "'content':'one'");
    }

    @Test
    @DisplayName("namespaces")
    void createsChangesAndRemovesANamespace() {
        expect("checkNamespaceIdExist", "'dev'", "false");
        expect("createNamespace", "'dev','Development','first'", TRUE);
        expect("checkNamespaceIdExist", "'dev'", TRUE);
        expect("updateNamespace", "'dev','Dev','second'", TRUE);
        expect("getNamespace", "'dev'", "'namespaceShowName':'Dev'", "'namespaceDesc':'second'");
        expect("getNamespaceList", "", "'namespace':'public'", "'namespace':'dev'");
        expect("deleteNamespace", "'dev'", TRUE);
        expect("checkNamespaceIdExist", "'dev'", "false");
    }

    @Test
    @DisplayName("services")
    void createsChangesAndRemovesAService() {
        String name = "'public','S','orders'";
        expect("createService", name + ",false,0.5", OK);
        expect("updateService", name + ",false,{'team':'a'},0.25,{'type':'none'}", OK);
        expect("getServiceDetail", name, "'protectThreshold':0.25", "'team':'a'");
        expect("listServices", "'public','S','orders',false,1,10", "'name':'orders'");
        expect("listServicesWithDetail", "'public','S','orders',1,10", "'serviceName':'orders'");
        expect("getSubscribers", name, "'totalCount':0");
        expect("removeService", name, OK);
        assertThat(error("getServiceDetail", name)).contains("not found");
    }

    @Test
    @DisplayName("instances")
    void registersChangesAndDeregistersAnInstance() {
        String service = "{'namespaceId':'public','groupName':'I','name':'db','ephemeral':false},";
        String at = "{'ip':'127.0.0.1','port':9,'clusterName':'DEFAULT','ephemeral':false";
        String instance = service + at + "}";
        expect("createService", "'public','I','db',false,0", OK);
        String unchecked =
                "{'clusterName':'DEFAULT','healthChecker':{'type':'NONE'},'metadata':{'a':'b'}}";
        expect("updateCluster", service + unchecked, OK);
        expect("registerInstance", instance, OK);
        expect("getServiceDetail", "'public','I','db'", "'type':'NONE'", "'a':'b'");
        expect("updateInstance", service + at + ",'weight':3,'metadata':{'zone':'a'}}", OK);
        expect("getInstanceDetail", instance, "'weight':3.0", "'zone':'a'");
        expect("partialUpdateInstance", service + at + ",'weight':4}", OK);
        expect("getInstanceDetail", instance, "'weight':4.0");

        String batch = service + "[" + at + "}],{'rack':'7'}";
        expect("batchUpdateInstanceMetadata", batch, "127.0.0.1:9");
        expect("listInstances", service + "'DEFAULT',false", "'rack':'7'");
        expect("batchDeleteInstanceMetadata", batch, "127.0.0.1:9");
        assertThat(call("getInstanceDetail", instance)).doesNotContain("rack");

        for (String healthy : new String[] {",'healthy':false", ",'healthy':true"}) {
            expect("updateInstanceHealthStatus", service + at + healthy + "}", OK);
            expect("getInstanceDetail", instance, healthy);
        }
        expect("deregisterInstance", instance, OK);
        expect("listInstances", service + "'DEFAULT',false", "[]");
    }

    @Test
    @DisplayName("cluster")
    void readsTheStateOfTheNodes() {
        expect("liveness", "", TRUE);
        expect("readiness", "", TRUE);
        expect("getServerState", "", "'version'");
        expect("listClusterNodes", "'',''", "'state':'UP'");
        expect("getIdGenerators", "", "'resource'");
        expect("getCurrentClients", "", "{}");
        expect("getClusterLoaderMetrics", "", "'memberCount':1");
        expect("getMetrics", "false", "'status':'UP'");
    }

    @Test
    @DisplayName("skills")
    void uploadsPublishesAndRemovesASkill() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("SKILL.md"));
            zip.write("---\nname: pdf\ndescription: Fills forms\n---\n".getBytes(UTF_8));
        }
        String upload =
                "'public','" + Base64.getEncoder().encodeToString(bytes.toByteArray()) + "',false";
        String skill = "'public','pdf'";
        expect("uploadSkillFromZip", upload, "pdf");
        expect("submit", skill + ",null", "0.0.1");
        expect("publish", skill + ",'0.0.1',true", TRUE);
        expect("updateLabels", skill + ",'{\\'stable\\':\\'0.0.1\\'}'", TRUE);
        expect("updateBizTags", skill + ",'office'", TRUE);
        expect("updateScope", skill + ",'PUBLIC'", TRUE);
        expect(
                "getSkillMeta",
                skill,
                "'stable':'0.0.1'",
                "'status':'online'",
                "'scope':'PUBLIC'",
                "office");
        expect("getSkillVersionDetail", skill + ",'0.0.1'", "name: pdf");
        expect("uploadSkillFromZip", upload, "pdf");
        expect("deleteDraft", skill, TRUE);
        expect("changeOnlineStatus", skill + ",'skill',null,false", TRUE);
        assertThat(expect("listSkills", "'public','p','blur',1,10", "'enable':false"))
                .doesNotContain("0.0.2");
        expect("deleteSkill", skill, TRUE);
    }

    @Test
    @DisplayName("prompts")
    void publishesLabelsAndRemovesAPrompt() {
        String prompt = "'public','hi'";
        expect("publishPrompt", prompt + ",'1.0.0','Hello','first','Greets','a,b'", TRUE);
        expect("bindLabel", prompt + ",'stable','1.0.0'", TRUE);
        expect(
                "queryPromptDetail",
                prompt + ",null,'stable'",
                "'template':'Hello'",
                "'srcUser':'nacos'");
        expect("updatePromptMetadata", prompt + ",'Says hello','c'", TRUE);
        expect("unbindLabel", prompt + ",'stable'", TRUE);
        expect(
                "getPromptMeta",
                prompt,
                "Says hello",
                "'labels':{'latest':'1.0.0'}",
                "'versions':['1.0.0']");
        expect("listPrompts", "'public','h','blur','c',1,10", "'bizTags':['c']");
        expect("listPromptVersions", prompt + ",1,10", "'commitMsg':'first'");
        expect("deletePrompt", prompt, TRUE);
    }

    @Test
    @DisplayName("unsupported features")
    void learnsThatPluginsAreUnsupported() {
        assertThat(error("listPlugins", "'auth'"))
                .contains("ErrCode:501", "Pharos does not support plugins");
        expect("liveness", "", TRUE);
    }

    /** Returns the result, which must have these parts. All JSON here has single quotes. */
    private String expect(String method, String arguments, String... parts) {
        String result = call(method, arguments);
        assertThat(result).as(method).contains(parts);
        return result;
    }

    private String call(String method, String arguments) {
        DriverMessage reply = attempt(method, arguments);
        assertThat(reply.find("error")).as(method).isEmpty();
        return reply.need("result").replace('"', '\'');
    }

    private String error(String method, String arguments) {
        return attempt(method, arguments).need("error");
    }

    private DriverMessage attempt(String method, String arguments) {
        return client.attempt(method, "arguments", "[" + arguments.replace('\'', '"') + "]");
    }

    private static String id(String json) {
        return Pattern.compile("'id':'?(\\d+)")
                .matcher(json)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
