package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupConfigTest {

    @Test
    void theSecondVariableReplacesTheFirst() {
        BackupConfig config = BackupConfig.from(Map.of(
                "REDTIER_BACKUP", "\"the remedy for older images\"",
                "REDTIER_BACKUP_V2", "{\"destination\": {\"kmsKeyId\": \"alias/redis\"}}"));

        assertThat(config.destination().kmsKeyId()).isEqualTo("alias/redis");
    }
}
