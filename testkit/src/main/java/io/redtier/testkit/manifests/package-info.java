/** Connects the test kit and the frameworks' test support to the optional compiler of manifests. */
@ApiStatus.Internal
package io.redtier.testkit.manifests;

import org.jetbrains.annotations.ApiStatus;
