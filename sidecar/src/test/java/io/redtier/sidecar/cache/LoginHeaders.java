package io.redtier.sidecar.cache;

import java.util.List;

/** Headers by which apps, authentication proxies, gateways and meshes name a caller. */
public final class LoginHeaders {
    public static final List<String> ALL = List.of("""
            access-token api-key apikey authorization baggage cf-access-authenticated-user-email cf-access-client-id
            cf-access-jwt-assertion client-cert cookie gap-auth kubeflow-userid l5d-client-id
            ocp-apim-subscription-key oidc-claim-sub private-token proxy-authorization remote-email remote-groups
            remote-name remote-user ssl-client-cert ssl-client-subject-dn tailscale-user-login teleport-jwt-assertion
            x-access-token x-amzn-ava-user-context x-amzn-mtls-clientcert-subject x-amzn-oidc-data
            x-amzn-oidc-identity x-api-key x-apigateway-api-userinfo x-arr-clientcert x-auth-request-user x-auth-token
            x-authenticated-userid x-authentik-username x-authorization x-client-cert x-consumer-id
            x-credential-identifier x-customer-id x-email x-endpoint-api-userinfo x-envoy-downstream-service-cluster
            x-envoy-peer-metadata x-forwarded-access-token x-forwarded-authorization x-forwarded-client-cert
            x-forwarded-email x-forwarded-groups x-forwarded-preferred-username x-forwarded-tls-client-cert
            x-forwarded-tls-client-cert-info x-forwarded-user x-goog-api-key x-goog-authenticated-user-email
            x-goog-iap-jwt-assertion x-id-token x-jwt-assertion x-ms-client-principal x-ms-client-principal-id
            x-ms-token-aad-access-token x-pomerium-jwt-assertion x-remote-group x-remote-user x-session-id
            x-ssl-client-dn x-tenant x-tenant-id x-token x-user x-user-id x-userinfo x-vouch-user x-webauth-user
            """.strip().split("\\s+"));

    private LoginHeaders() {}
}
