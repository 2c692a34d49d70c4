# shellcheck shell=bash
# Runs SeaweedFS as an S3 server beside the API server. Sourced by suite.sh.

SEAWEEDFS=$TOOLS/seaweedfs/bin/weed

# start_s3 BUCKET: sets S3_ENDPOINT, S3_KEY_ID and S3_SECRET_KEY. The server rejects other credentials.
start_s3() {
  [ -x "$SEAWEEDFS" ] || progress "installed SeaweedFS from conda-forge" micromamba create --yes \
    --prefix "${SEAWEEDFS%/bin/weed}" --override-channels --channel conda-forge seaweedfs
  ensure_programs curl:curl
  S3_ENDPOINT=http://${API_SERVER%:*}:8333 S3_KEY_ID=backups S3_SECRET_KEY=$(openssl rand -hex 16)
  mkdir "$SUITE/s3"
  beside_api_server s3 env "AWS_ACCESS_KEY_ID=$S3_KEY_ID" "AWS_SECRET_ACCESS_KEY=$S3_SECRET_KEY" \
    "$SEAWEEDFS" server -s3 -dir "$SUITE/s3" -ip "$CONTROL_ADDRESS" -master.volumeSizeLimitMB 64 -volume.max 20
  until_true 120 s3_request PUT "$1" || untrue "SeaweedFS has not created the bucket $1; see $SUITE/s3.log"
}

# s3_request METHOD PATH
s3_request() {
  nsenter --net=/run/netns/redtier-control-plane curl --noproxy '*' --fail --silent --max-time 20 --request "$1" \
    --aws-sigv4 aws:amz:eu-central-1:s3 --user "$S3_KEY_ID:$S3_SECRET_KEY" --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' \
    "$S3_ENDPOINT/$2"
}
