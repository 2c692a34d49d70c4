package io.redtier.backup;

import io.redtier.testredis.ImageTools;
import io.redtier.testredis.Slow;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks RDB files with the shell and the tools of an Alpine image. */
@Slow
@ExtendWith(ImageTools.WithBusyBox.class)
class BusyBoxRdbImportIT extends RdbImportIT {}
