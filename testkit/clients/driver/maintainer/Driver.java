package dev.pharos.client.driver;

import com.alibaba.nacos.common.utils.JacksonUtils;
import com.alibaba.nacos.maintainer.client.ai.AiMaintainerFactory;
import com.alibaba.nacos.maintainer.client.ai.AiMaintainerService;
import com.alibaba.nacos.maintainer.client.config.ConfigMaintainerFactory;
import com.alibaba.nacos.maintainer.client.naming.NamingMaintainerFactory;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Properties;

/**
 * Test driver for the maintainer client. The verb of a command names a method of the client, which
 * has too many for a verb each; arguments and result are JSON.
 */
public final class Driver {
    private final Properties properties = new Properties();
    private List<Object> services = List.of();

    private Driver() {}

    /** Starts the driver. The arguments are the client's properties, as key=value pairs. */
    public static void main(String[] args) throws Exception {
        PrintStream out = System.out;
        System.setOut(System.err); // keeps output of the client out of the protocol
        Driver driver = new Driver();
        for (String arg : args) {
            String[] pair = arg.split("=", 2);
            driver.properties.setProperty(pair[0], pair[1]);
        }
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String text = in.readLine();
        while (text != null && !text.startsWith("exit ")) {
            out.println(driver.answer(Line.parse(text)));
            out.flush();
            text = in.readLine();
        }
        Runtime.getRuntime().halt(0);
    }

    private Line answer(Line command) {
        Line reply = new Line("reply").with("id", command.need("id"));
        try {
            if (command.verb().equals("open")) {
                AiMaintainerService ai = AiMaintainerFactory.createAiMaintainerService(properties);
                services =
                        List.of(
                                ConfigMaintainerFactory.createConfigMaintainerService(properties),
                                NamingMaintainerFactory.createNamingMaintainerService(properties),
                                ai.skill(),
                                ai.prompt());
            } else {
                JsonNode arguments = JacksonUtils.toObj(command.need("arguments"));
                reply.with("result", JacksonUtils.toJson(call(command.verb(), arguments)));
            }
            return reply.with("ok", "true");
        } catch (Exception failure) {
            failure.printStackTrace();
            Throwable cause =
                    failure instanceof InvocationTargetException ? failure.getCause() : failure;
            return reply.with("ok", "false").with("error", cause.toString());
        }
    }

    private Object call(String name, JsonNode arguments) throws ReflectiveOperationException {
        for (Object service : services) {
            for (Method method : service.getClass().getMethods()) {
                if (method.getName().equals(name) && fits(method, arguments)) {
                    Object[] values = new Object[arguments.size()];
                    for (int i = 0; i < values.length; i++) {
                        values[i] =
                                JacksonUtils.toObj(
                                        arguments.get(i).toString(),
                                        method.getGenericParameterTypes()[i]);
                    }
                    method.setAccessible(true); // The class of a service may not be public.
                    return method.invoke(service, values);
                }
            }
        }
        throw new NoSuchMethodException(name + arguments);
    }

    /** Tells overloads apart by the number of their parameters, and by which of them are texts. */
    private static boolean fits(Method method, JsonNode arguments) {
        Class<?>[] types = method.getParameterTypes();
        boolean fits = types.length == arguments.size();
        for (int i = 0; fits && i < types.length; i++) {
            boolean isText =
                    types[i] == String.class || types[i] == byte[].class || types[i].isEnum();
            fits = arguments.get(i).isNull() || arguments.get(i).isTextual() == isText;
        }
        return fits;
    }
}
