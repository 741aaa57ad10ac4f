package dev.pharos.client.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alibaba.cloud.nacos.parser.NacosDataParserHandler;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads texts as Spring Cloud Alibaba loads a configuration that it has read from a server. */
public final class Driver {
    private Driver() {}

    /**
     * Takes a file extension, a file with one percent-encoded text in each line, and a file for the
     * results. Each line of the results is {@code ok}, or the reason why the text was refused.
     */
    public static void main(String[] arguments) throws IOException {
        List<String> results = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of(arguments[1]))) {
            results.add(load(arguments[0], URLDecoder.decode(line, UTF_8)));
        }
        Files.write(Path.of(arguments[2]), results);
    }

    private static String load(String extension, String text) {
        try {
            NacosDataParserHandler.getInstance().parseNacosData("app", text, extension);
            return "ok";
        } catch (IOException | RuntimeException | StackOverflowError refused) {
            return refused.toString().replaceAll("[^!-~]+", " ");
        }
    }
}
