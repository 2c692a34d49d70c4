package io.redtier.backup;

import io.redtier.runtime.contract.AddressRule;
import java.net.InetAddress;
import java.net.UnknownHostException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Applies the address rule before each request. The host of a request can include the name of the bucket. */
record EndpointCheck(AddressRule addresses) implements ExecutionInterceptor {

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        try {
            addresses.require(InetAddress.getAllByName(context.httpRequest().host()));
        } catch (AddressRule.DeniedException e) {
            // Without a cause, so that the SDK does not retry.
            throw SdkClientException.create("s3.endpoint: " + e.getMessage());
        } catch (UnknownHostException e) {
            // The request fails for the same reason, unless a proxy resolves the name.
        }
    }
}
