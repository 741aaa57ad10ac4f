package dev.pharos.client.driver;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/** The applications of {@code bench/recover}. Each application has its own client. */
public final class ListeningApplications {
    private ListeningApplications() {}

    /**
     * Takes the server addresses and a group. Each line of standard input describes one
     * application: its namespace, and the data ids that it listens to. Prints {@code got} or {@code
     * lost} for each notification, and runs until standard input is closed.
     */
    public static void main(String[] arguments) {
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                start(arguments[0], arguments[1], line.split(" ", -1));
            }
        } catch (IOException | NacosException failure) {
            failure.printStackTrace();
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void start(String servers, String group, String[] words) throws NacosException {
        Properties properties = new Properties();
        properties.setProperty("serverAddr", servers);
        properties.setProperty("namespace", words[0]);
        ConfigService client = NacosFactory.createConfigService(properties);
        for (int i = 1; i < words.length; i++) {
            client.addListener(
                    words[i],
                    group,
                    new AbstractListener() {
                        @Override
                        public void receiveConfigInfo(String content) {
                            System.out.println(content == null ? "lost" : "got");
                        }
                    });
        }
    }
}
