# shellcheck shell=bash
# Steps of the end-to-end cases that change certificates. Sourced by suite.sh.

# create_certificate_secret SECRET: a certificate for all Services of the namespace, from a new CA, with a key in PKCS#1 format.
create_certificate_secret() {
  local files=$SUITE/certificate-$1
  mkdir -p "$files"
  (
    cd "$files" || exit
    openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=company -days 900
    openssl genrsa -traditional -out tls.key 2048
    printf 'subjectAltName=DNS:*.%s.svc\nextendedKeyUsage=serverAuth,clientAuth\n' "$NAMESPACE" >extensions
    openssl req -new -key tls.key -subj /CN=redis | openssl x509 -req -CA ca.crt -CAkey ca.key -days 90 -extfile extensions -out tls.crt
  ) >"$files/log" 2>&1 || untrue "openssl failed: $(cat "$files/log")"
  expect "the format of the key" "$(head -n 1 "$files/tls.key" | tr -d -)" "BEGIN RSA PRIVATE KEY"
  k create secret generic "$1" --from-file "$files/tls.crt" --from-file "$files/tls.key" --from-file "$files/ca.crt" >/dev/null
  k label secret "$1" redtier.io/use=allowed >/dev/null
}

trusts_both_cas() { [ "$(binding "$1" ca.crt | grep -c 'BEGIN CERTIFICATE')" = 2 ]; }

await_both_cas() {
  until_true 120 trusts_both_cas "$1" || untrue "the binding of $1 lacks the new CA: $(condition "rdc/$1" CertificatesValid message)"
}

# Expects the old CA in /tmp/NAME-old.crt of the client pod.
has_new_ca() {
  [ "$(condition "rdc/$1" CertificatesValid reason)" = Valid ] \
    && [[ "$(k exec client -- "/tmp/$1" --cacert "/tmp/$1-old.crt" PING 2>&1)" == *"certificate verify failed"* ]]
}

await_new_ca() {
  until_true 600 has_new_ca "$1" || untrue "the CA change of $1 has not finished: $(condition "rdc/$1" CertificatesValid message)"
  seen "the old CA no longer verifies the primary of $1 ($TOOK_MS ms)"
  await_healthy "$1"
}
