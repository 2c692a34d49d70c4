package io.redtier.sample;

/** What dev/demo/manifests/money-policies.yaml declares, as the operator writes it into the document, with shorter pauses. */
final class AccountPolicies {
    private static final String ACCOUNTS =
            "\"cluster\": \"shop/shop\", \"policy\": \"shop/accounts\", \"keyPrefix\": \"accounts:\"";
    private static final String MAIL =
            "\"cluster\": \"shop/shop\", \"policy\": \"shop/mail\", \"keyPrefix\": \"mail:\"";

    static final String CACHES = """
            "sessions": {%s, "ttl": "24h", "stampedeProtection": {"mode": "None"}, "onlyCopy": true},
            "account-names": {%s, "ttl": "24h", "negativeTtl": "30s", "stampedeProtection": {"mode": "None"},
              "nearCache": {"enabled": true, "maxEntries": 10000, "ttl": "10s"}}""".formatted(ACCOUNTS, ACCOUNTS);
    static final String LOCKS = """
            "points": {%s, "lease": "10s", "maxWait": "5s"}""".formatted(ACCOUNTS);
    static final String QUEUES = """
            "campaigns": {%s, "workers": 1},
            "mails": {%s, "workers": 5, "maxAttempts": 3, "backoff": {"initial": "50ms", "factor": 2, "max": "1s"},
              "rate": {"limit": 2000, "window": "1s"}}""".formatted(MAIL, MAIL);
    /** Closes /admin to everybody who does not come from this machine. */
    static final String ADMIN_LIMIT = """
            "admin": {"cluster": "shop/shop", "policy": "shop/accounts-limits", "keyPrefix": "rl:shop:accounts-limits:admin:",
              "algorithm": "FixedWindow", "rate": {"limit": 0, "window": "1m"}, "key": [{"from": "ClientIp"}],
              "when": {"paths": ["/admin/**"], "notClientCidrs": ["127.0.0.0/8"]}, "response": {"status": 403}},""";

    private AccountPolicies() {}
}
