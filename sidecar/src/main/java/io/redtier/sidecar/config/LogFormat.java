package io.redtier.sidecar.config;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/** How the sidecar logs; {@code REDTIER_LOG_FORMAT}, default Text. */
public enum LogFormat {
    /** Lines for people. */
    Text("org.slf4j.simple.SimpleServiceProvider"),
    /** A JSON object a line with the names that the operator's have. */
    Json("org.slf4j.jul.JULServiceProvider");

    static final String VARIABLE = "REDTIER_LOG_FORMAT";

    /** Which loggers are off; of those of {@link #Text}, which reads it by itself. */
    private static final String LEVELS = "/simplelogger.properties";

    private static final String LEVEL_OF = "org.slf4j.simpleLogger.log.";

    /** Java forgets the level of a logger that nobody holds. */
    private static final List<Logger> SILENCED = new ArrayList<>();

    private final String provider;

    LogFormat(String provider) {
        this.provider = provider;
    }

    /** {@return the one that the environment names; Text if it names none that there is, of which {@link SidecarConfig} tells} */
    public static LogFormat of(Map<String, String> environment) {
        return Json.name().equals(environment.getOrDefault(VARIABLE, "").strip()) ? Json : Text;
    }

    /** To be called before the first logger is made. */
    public void use() {
        setDefault("slf4j.provider", provider);
        // Else a line says which provider it is.
        setDefault("slf4j.internal.verbosity", "WARN");
        if (this == Json) {
            setDefault("java.util.logging.manager", LastingLogManager.class.getName());
            silence();
            for (Handler handler : Logger.getLogger("").getHandlers()) {
                handler.setFormatter(new JsonLogFormatter());
            }
            Thread.setDefaultUncaughtExceptionHandler((thread, e) -> LoggerFactory.getLogger(LogFormat.class)
                    .error("uncaught exception in thread {}", thread.getName(), e));
        }
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }

    private static void silence() {
        Properties levels = new Properties();
        try (InputStream in = LogFormat.class.getResourceAsStream(LEVELS)) {
            levels.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        levels.forEach((name, level) -> {
            if (name.toString().startsWith(LEVEL_OF) && level.equals("off")) {
                Logger logger = Logger.getLogger(name.toString().substring(LEVEL_OF.length()));
                logger.setLevel(Level.OFF);
                SILENCED.add(logger);
            }
        });
    }

    /** One that logs until the JVM ends; Java's own stops when the end begins, while requests are still answered. */
    public static final class LastingLogManager extends LogManager {
        @Override
        public void reset() {
            // Nothing is taken away.
        }
    }

    /** Formats a log record as one line of JSON. Thread-safe. */
    private static final class JsonLogFormatter extends Formatter {
        private static final JsonFactory JSON = new JsonFactory();

        @Override
        public String format(LogRecord log) {
            StringWriter line = new StringWriter();
            try (JsonGenerator json = JSON.createGenerator(line)) {
                json.writeStartObject();
                json.writeStringField("timestamp", log.getInstant().toString());
                json.writeStringField("loggerName", log.getLoggerName());
                json.writeStringField("level", level(log.getLevel()));
                json.writeStringField("message", formatMessage(log));
                // Handlers are called by the thread that logs.
                json.writeStringField("threadName", Thread.currentThread().getName());
                if (log.getThrown() != null) {
                    StringWriter trace = new StringWriter();
                    log.getThrown().printStackTrace(new PrintWriter(trace, true));
                    json.writeStringField("stackTrace", trace.toString());
                }
                json.writeEndObject();
            } catch (IOException e) {
                throw new UncheckedIOException("a text takes all that is written", e);
            }
            return line.append('\n').toString();
        }

        /** As the operator names it. */
        private static String level(Level level) {
            int value = level.intValue();
            if (value >= Level.SEVERE.intValue()) {
                return "ERROR";
            }
            if (value >= Level.WARNING.intValue()) {
                return "WARN";
            }
            return value >= Level.INFO.intValue() ? "INFO" : value >= Level.FINE.intValue() ? "DEBUG" : "TRACE";
        }
    }
}
