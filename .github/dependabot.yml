version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /dev/demo/clients]
    schedule: {interval: weekly}
    groups:
      patches:
        update-types: [patch]
    # The libraries promise to work with these minor versions, so a new one is a decision of its own.
    ignore:
      - dependency-name: "io.quarkus*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.quarkiverse.operatorsdk:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.fabric8:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.vertx:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "io.netty:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: "org.springframework.boot:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    groups:
      actions:
        patterns: ["*"]

  # Only tests and demos use npm packages.
  - package-ecosystem: npm
    directories: ["/dev/**/*"]
    schedule: {interval: monthly}
    groups:
      packages:
        patterns: ["*"]
