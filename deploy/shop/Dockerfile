# SPDX-License-Identifier: Apache-2.0
FROM eclipse-temurin:25-jre
COPY --chmod=444 target/shop.jar /shop.jar
USER 10001:10001
# The launcher closes Vert.x on SIGTERM, which reaches it because no shell is in between.
ENTRYPOINT ["java", "-jar", "/shop.jar", "-cluster"]
