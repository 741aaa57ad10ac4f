package dev.pharos.client.driver;

import com.alibaba.nacos.api.ai.AiFactory;
import com.alibaba.nacos.api.ai.AiService;
import com.alibaba.nacos.api.ai.listener.AbstractNacosPromptListener;
import com.alibaba.nacos.api.ai.listener.NacosPromptEvent;
import com.alibaba.nacos.api.ai.model.prompt.Prompt;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.slf4j.LoggerFactory;

/** Reads prompts, skills, agent specs and MCP servers, all through one AI service. */
final class AiResources {
    private AiService service;

    void get(Properties properties, Line command, Line reply) throws Exception {
        if (service == null) {
            service = AiFactory.createAiService(properties);
        }
        String name = command.need("name");
        switch (command.need("what")) {
            case "prompt":
                String version = command.or("version", "");
                Prompt prompt =
                        version.isEmpty()
                                ? service.getPrompt(name)
                                : service.getPromptByVersion(name, version);
                reply.with("text", prompt.render(Map.of()));
                break;
            case "subscription":
                service.subscribePrompt(name, null, null, new PromptLog());
                break;
            case "skill":
                reply.with(
                        "files",
                        names(service.downloadSkillZipByLabel(name, command.need("label"))));
                break;
            case "agentspec":
                reply.with("spec", String.valueOf(service.loadAgentSpec(name)));
                break;
            default:
                reply.with("version", service.getMcpServer(name).getVersion());
        }
    }

    private static String names(byte[] archive) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return String.join(" ", names);
    }

    private static final class PromptLog extends AbstractNacosPromptListener {
        @Override
        public void onEvent(NacosPromptEvent event) {
            LoggerFactory.getLogger(PromptLog.class)
                    .warn("the prompt is now {}", event.getPrompt().getVersion());
        }
    }
}
