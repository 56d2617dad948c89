# SPDX-License-Identifier: Apache-2.0
#
# Runs the randomized tests with a fresh random seed, and the long tests that testing/README.md lists.
#
# To reproduce a failure, start this workflow by hand with the seed from the summary of the failed run, or run the commands that
# the failed job prints. A seed reproduces a simulation exactly. With real processes, it repeats the choices but not their timing.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      random-seed:
        description: Random seed, up to 15 digits. Leave it empty for a fresh one.
        type: string
        required: false

permissions: {}

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}

defaults:
  run:
    shell: bash

jobs:
  # A separate job, so that "Re-run failed jobs" keeps the seed.
  seed:
    name: random seed
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      value: ${{ steps.choose.outputs.value }}
    steps:
      - name: Choose the random seed
        id: choose
        env:
          REQUESTED: ${{ inputs.random-seed }}
        run: |
          seed=${REQUESTED:-$(shuf -i 1-999999999999 -n 1)}
          if [[ ! $seed =~ ^(0|[1-9][0-9]{0,14})$ ]]; then
            echo "::error::The random seed must be a number of up to 15 digits, without leading zeros."
            exit 1
          fi
          echo "value=$seed" >>"$GITHUB_OUTPUT"
          echo "Random seed: $seed" | tee -a "$GITHUB_STEP_SUMMARY"

  # The README's commands on real machines. The job on ARM takes the place of testing/platforms/arm.
  platform:
    name: ${{ matrix.runner }}
    permissions:
      contents: read
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        runner: [windows-2025, macos-15, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven

      - name: Run the demo
        timeout-minutes: 15
        run: |
          if [[ $RUNNER_OS == Windows ]]; then
            mvn -B -ntp -pl gossip-cli -am -DskipTests package
            java -jar gossip-cli/target/gossip.jar demo &
          else
            ./gossip demo &
          fi
          demo=$!
          trap 'kill "$demo"' EXIT
          until curl -fs -X PUT -H 'Content-Type: text/plain' -d blue http://127.0.0.1:10001/api/v1/keys/color &&
            curl -fs http://127.0.0.1:10005/ | grep -o '"color":{"value":"blue"'; do
            kill -0 "$demo"
            sleep 1
          done

      - name: Run the fast tests
        run: mvn -B -ntp --fail-at-end verify

      - name: Kill the members of a durable group
        run: |
          mvn -B -ntp -pl gossip-cluster-manager -am test -Dtest=DurableGroupIT -Dsurefire.failIfNoSpecifiedTests=false
          ls gossip-cluster-manager/target/surefire-reports/TEST-*.DurableGroupIT.xml

      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.runner }}-${{ github.run_attempt }}
          retention-days: 30
          path: |
            **/target/*-reports/
            gossip-cluster-manager/target/consistent/

  kubernetes:
    name: kubernetes on kind
    runs-on: ubuntu-24.04 # It has Docker, kind, kubectl and Helm.
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven

      - name: Build the images, and load them into a cluster
        run: |
          version=$(sed -n 's/.*name: gossip,.*newTag: \(.*\)}/\1/p' deploy/shop/kustomization.yaml)
          testing/platforms/outside example "$RUNNER_TEMP/outside" launcher
          docker build -f deploy/shop/Dockerfile -t registry.example/shop:1 -t registry.example/shop:2 "$RUNNER_TEMP/outside/launcher"
          docker build -t "registry.example/gossip:$version" .
          kind create cluster --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
          for image in shop:1 shop:2 "gossip:$version"; do kind load docker-image "registry.example/$image"; done

      - name: Test
        run: SHOP_JAR="$RUNNER_TEMP/outside/launcher/target/shop.jar" testing/deployment/kubernetes --kubeconfig "$RUNNER_TEMP/kubeconfig"

      - name: Upload the logs
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: kubernetes-${{ github.run_attempt }}
          retention-days: 30
          path: target/kubernetes/

  test:
    name: ${{ matrix.name }}
    needs: seed
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    strategy:
      fail-fast: false
      matrix:
        # build     Maven arguments of the build that the command needs.
        # command   the test, which can read $RANDOM_SEED
        # seeds     how many times the command runs, with consecutive seeds (default: 1)
        # minutes   the time limit of all these runs together
        include:
          # Fresh random seeds. With -Dgossip.randomSeed, a test runs only that seed instead of its fixed range of seeds.
          - name: random-all-modules
            command: mvn -Pall-tests verify -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: random-interop
            command: mvn -Pinterop verify -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: random-scenarios
            command: ./gossip simulate --explore --count 10000 --random-seed $RANDOM_SEED
            minutes: 150
          - name: random-whole-members
            command: .ci/explore 120 $RANDOM_SEED
            minutes: 170
          - name: planted-bugs
            command: testing/explorer/bin/planted --seed=$RANDOM_SEED
            minutes: 120
          - name: mirrors
            command: >-
              mvn -pl testing/explorer -am test -Dtest=MirrorsUnderFaultsTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.runs=100 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 30
          - name: logins
            command: >-
              mvn -pl testing/explorer -am test -Dtest=LoginRacesTest,SessionDifferentialTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.scripts=1000 -Dgossip.seeds=10 -Dgossip.seed=$RANDOM_SEED
            minutes: 30
          - name: power-cuts
            command: >-
              mvn -pl testing/explorer -am test -Dtest=PowerCutTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.cuts=5000 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: stop-orders
            command: >-
              mvn -pl testing/explorer -am test -Dtest=StopOrderTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.stops=2000 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: rollout-sweep
            command: >-
              for hold in seeds members; do mvn -pl testing/explorer -am test -Dtest=RolloutSweepTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.rollouts=all -Dgossip.rollouts.hold=$hold -Dgossip.randomSeed=$RANDOM_SEED || exit; done
            minutes: 60
          - name: aging
            command: >-
              mvn -pl testing/explorer -am test -Dtest=AgingTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.aging=long -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 20
          - name: pauses
            command: >-
              mvn -pl testing/explorer -am test -Dtest='LostMachineTest#withAPauseTimeout*' -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.members=100
            minutes: 20
          - name: autoscaling
            command: >-
              mvn -pl testing/explorer -am test -Dtest=AutoscalingTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.autoscaling=long -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 20
          - name: lite-members
            command: >-
              mvn -pl testing/explorer -am test -Dtest=ManyWorkersTest,LiteMemberTest,RolloutSweepTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.workers=97 -Dgossip.runs=50 -Dgossip.rollouts=all -Dgossip.rollouts.workers=2 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: random-raft-simulation
            command: >-
              mvn -Pkills -pl gossip-consistent -am test -Dtest=GroupSimulationTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.randomSeed=$RANDOM_SEED
            seeds: 40
            minutes: 90
          - name: random-replica-simulation
            command: >-
              mvn -pl gossip-cluster-manager -am test -Dtest=ReplicaSimulationTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.randomSeed=$RANDOM_SEED
            seeds: 40
            minutes: 60

          # Long tests that take the fresh seed.
          - name: consistent-data
            command: testing/system/consistent long -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 150
          - name: web-sessions
            command: testing/system/sessions long replacement loss upgrade blocked-port limit parallel switch vertx-web -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 120
          - name: web-sessions-handover
            command: testing/system/sessions long restart scale-down -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: web-sessions-mixed-releases
            command: testing/system/sessions long freeze partition -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 60
          - name: web-sessions-slow-join
            command: testing/system/sessions long slow-join -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 30
          - name: cluster-manager-kills
            command: mvn -Pkills -pl gossip-cluster-manager -am verify -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 150
          - name: large-clusters
            command: mvn -Psimulation -pl gossip-simulator -am verify -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 120
          - name: mixed-rollout
            command: >-
              .ci/lib/baseline 0.6.0 && mvn -Pinterop -pl testing/interop -am test -Dtest=MixedRolloutTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.release=$PWD/target/baseline/gossip-0.6.0.jar
            minutes: 30
          - name: malformed-datagrams
            command: >-
              mvn -pl gossip-core -am test -Dtest=MutationStormTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.storm.datagrams=1000000 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 30
          - name: unauthenticated-datagrams
            command: >-
              mvn -pl gossip-transport-vertx -am test -Dtest=EncryptedClusterTest -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.seal.datagrams=1000000 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 30

          # Long tests with a fixed range of seeds, or without one.
          - name: raft-kills
            command: mvn -Pkills -pl gossip-consistent -am verify
            minutes: 150
          - name: singleton-simulation
            command: >-
              mvn -pl gossip-consistent -am test -Dtest=SingletonSimulationTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.runs=200
            minutes: 60
          - name: replica-simulation
            command: >-
              mvn -pl gossip-cluster-manager -am test -Dtest=ReplicaSimulationTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.replica.runs=1000
            minutes: 60
          - name: pollers
            command: >-
              mvn -pl gossip-web -am test -Dtest=PollersIT -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.pollers.minutes=5 -Dgossip.randomSeed=$RANDOM_SEED
            minutes: 30
          - name: proxy
            build: -DskipTests package
            command: testing/system/proxy long
            minutes: 10
          - name: exit-handover
            command: >-
              mvn -pl gossip-cluster-manager -am test -Dtest=ExitHandoverIT -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.drain.seconds=20
            minutes: 10
          - name: large-backup
            command: >-
              mvn -pl gossip-cli -am test -Dtest=LargeBackupIT -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.backup.mib=64
            minutes: 20
          - name: hung-consumer
            command: >-
              mvn -pl gossip-cluster-manager -am test -Dtest=HungConsumerIT -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.hung.seconds=300 -Dgossip.hung.heap=256m
            minutes: 30
          - name: equal-traces
            command: >-
              mvn -pl testing/explorer -am test -Dtest=FixedSeeds
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.seeds=200
            minutes: 30
          - name: hiccup-matrix
            command: >-
              mvn -pl testing/explorer -am test -Dtest=HiccupMatrixTest
              -Dsurefire.failIfNoSpecifiedTests=false -Dgossip.hiccups=long
            minutes: 30
          - name: wrong-secret
            command: >-
              mvn -pl testing/explorer -am test -Dtest=WrongSecretTest -Dsurefire.failIfNoSpecifiedTests=false
            minutes: 30
          - name: secret-rotation
            command: >-
              mvn -pl gossip-cli -am test -Dtest=SecretRolloutIT -Dsurefire.failIfNoSpecifiedTests=false
              -Dgossip.seal.members=10 -Dgossip.seal.phi=8
            minutes: 30
          - name: vertx-suite-v0
            command: mvn -Pall-tests -pl gossip-cluster-manager -am verify -Dsuite.protocol=V0
            minutes: 45
          - name: vertx-suite-v1
            command: mvn -Pall-tests -pl gossip-cluster-manager -am verify -Dsuite.protocol=V1
            minutes: 45
          - name: vertx-suite-defaults
            command: mvn -Pall-tests -pl gossip-cluster-manager -am test -Dtest='Gossip*IT,!GossipClusterManagerIT' -Dsurefire.failIfNoSpecifiedTests=false -Dsuite.defaults=0.7
            minutes: 45
          - name: upgrades
            build: -DskipTests package
            command: .ci/release/compatible upgrade
            minutes: 45
          - name: drop-in
            build: -DskipTests package
            command: testing/system/drop-in long
            minutes: 15
          - name: rollouts
            build: -DskipTests package
            command: testing/system/rollouts
            minutes: 45
          - name: discovery
            build: -DskipTests package
            command: testing/system/discovery long
            minutes: 45
          - name: lossy-catch-up
            build: -DskipTests package
            command: testing/system/lossy-catch-up long
            minutes: 45
          - name: bad-network
            build: -DskipTests package
            command: testing/system/bad-network 20
            minutes: 60
          - name: detection
            build: -DskipTests package
            command: testing/system/detection --systems gossip,0.3.0
            minutes: 60
          - name: detection-of-pauses
            build: -DskipTests package
            command: testing/system/detection --systems recommended,0.5.0 cut long-pause freeze kill
            minutes: 60
          - name: detection-under-loss
            build: -DskipTests package
            command: for members in 3 6 20; do testing/system/detection --members $members pause stall loss || exit; done
            minutes: 150
          - name: small-datagrams
            build: -DskipTests package
            command: testing/system/small-datagrams
            minutes: 30
          - name: containers
            command: testing/deployment/containers
            minutes: 45
          - name: alerts
            command: testing/deployment/alerts
            minutes: 10
          - name: prometheus
            command: testing/deployment/prometheus
            minutes: 30
          - name: spring-boot
            command: testing/platforms/platforms spring-boot
            minutes: 30
          - name: wine
            command: testing/platforms/windows
            minutes: 90
          - name: readme
            command: testing/platforms/readme
            minutes: 30
          - name: reproducible-javadoc
            command: .ci/release/reproducible --javadoc
            minutes: 45
    env:
      COMMAND: ${{ matrix.command }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade tests build the releases from their commits.
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven

      - name: Prepare the runner
        timeout-minutes: 5
        run: |
          sudo apt-get -qq update
          sudo apt-get -qq -y install --no-install-recommends iproute2 nftables nginx
          # testing/system/discovery runs in a user namespace, where root has no special access to the runner's home directory.
          chmod o+x "$HOME"

      - name: Install podman, and micromamba, with which testing/deployment/containers installs Kubernetes
        if: matrix.name == 'containers'
        timeout-minutes: 5
        run: |
          sudo apt-get -qq -y install --no-install-recommends podman runc netavark aardvark-dns iptables debootstrap debian-archive-keyring bubblewrap
          "$CONDA/bin/conda" create -y -q -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
          echo "$RUNNER_TEMP/micromamba/bin" >>"$GITHUB_PATH"

      - name: Install Wine, and micromamba, with which testing/platforms/windows installs the JDK
        if: matrix.name == 'wine'
        timeout-minutes: 10
        run: |
          sudo apt-get -qq -y install --no-install-recommends wine wine64
          "$CONDA/bin/conda" create -y -q -p "$RUNNER_TEMP/micromamba" --override-channels -c conda-forge micromamba
          echo "$RUNNER_TEMP/micromamba/bin" >>"$GITHUB_PATH"

      - name: Install Prometheus and promtool
        if: matrix.name == 'alerts' || matrix.name == 'prometheus'
        timeout-minutes: 5
        run: |
          sudo apt-get -qq -y install --no-install-recommends prometheus
          sudo systemctl stop prometheus

      - name: Build
        if: matrix.build
        timeout-minutes: 35
        env:
          BUILD: ${{ matrix.build }}
        run: |
          read -ra arguments <<<"$BUILD"
          mvn -B -ntp "${arguments[@]}"

      # Root is needed to create network namespaces. It keeps the runner's home directory, as in ci.yml.
      - name: Test, starting with the random seed ${{ needs.seed.outputs.value }}
        timeout-minutes: ${{ matrix.minutes }}
        env:
          FIRST_SEED: ${{ needs.seed.outputs.value }}
          SEEDS: ${{ matrix.seeds || 1 }}
        run: |
          for ((seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)); do
            echo "=== ${COMMAND//\$RANDOM_SEED/$seed}"
            sudo env "PATH=$PATH" "HOME=$HOME" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Duser.home=$HOME" "MAVEN_ARGS=-B -ntp" \
              "RANDOM_SEED=$seed" bash -c "$COMMAND"
          done 2>&1 | tee "$RUNNER_TEMP/nightly.log"

      - name: Make the files readable for the upload and the cache
        if: ${{ !cancelled() }}
        run: |
          mkdir -p "$HOME/.m2"
          sudo chown -R "$(id -u):$(id -g)" . "$HOME/.m2"
          [[ ! -e $RUNNER_TEMP/nightly.log ]] || cp "$RUNNER_TEMP/nightly.log" .

      # The scripts succeed when they lack a prerequisite, and Maven succeeds when the selected test was renamed.
      - name: Check that the test ran
        run: |
          if grep -e '--- SKIPPED' nightly.log; then
            echo "::error::A test was skipped. Install what it needs in the step 'Prepare the runner'."
            exit 1
          fi
          if [[ $COMMAND =~ -Dtest=([A-Za-z]+) && -z $(find . -name "TEST-*.${BASH_REMATCH[1]}.xml") ]]; then
            echo "::error::${BASH_REMATCH[1]} did not run. If it was renamed, update the matrix."
            exit 1
          fi

      - name: Upload the reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.name }}-seed-${{ needs.seed.outputs.value }}-${{ github.run_attempt }}
          retention-days: 30
          path: |
            nightly.log
            **/target/*-reports/
            gossip-cluster-manager/target/consistent/
            gossip-cluster-manager/target/sessions/
            target/planted/*/*.log
            target/rollouts/
            target/windows/*.log
