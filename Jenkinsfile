// Build and unit tests, then the durability matrix in shards over agents, then one gate over all of it.
// Every agent needs a JDK 25 and Maven; the shards also need /dev/fuse (ordeal doctor tells).
pipeline {
  agent none

  options {
    timestamps()
    timeout(time: 6, unit: 'HOURS')
    buildDiscarder(logRotator(numToKeepStr: '30', artifactNumToKeepStr: '10'))
    disableConcurrentBuilds()
  }

  parameters {
    string(name: 'SYSTEM', defaultValue: 'reference', description: 'reference, rocketmq:VERSION, dist:DIR or image:REF')
    string(name: 'SEEDS', defaultValue: '10', description: 'runs in each cell of the matrix')
    string(name: 'TIME', defaultValue: '60s', description: 'load in each run')
    string(
      name: 'FAULTS',
      defaultValue: 'kill:leader,kill:all,partition:leader,kill:one+partition,power-loss:one,power-loss:majority,power-loss:all,power-loss:all+slow-fsync,disk-stall,disk-error,disk-full',
      description: 'columns of the matrix; the policy asks for some of them. disk-full is left out for systems that map their log, such as rocketmq:VERSION'
    )
    string(name: 'POLICY', defaultValue: 'harness/policies/release.yaml', description: 'what a release must have shown')
  }

  stages {
    stage('Build and test') {
      agent { label 'ordeal' }
      steps {
        sh 'mvn -B -ntp verify -Pintegration,chaos'
      }
      post {
        always {
          junit testResults: '**/target/surefire-reports/TEST-*.xml, **/target/failsafe-reports/TEST-*.xml'
        }
      }
    }

    stage('Chaos matrix') {
      matrix {
        axes {
          axis {
            name 'SHARD'
            values '1', '2', '3', '4'
          }
        }
        agent { label 'ordeal' }
        stages {
          stage('Shard') {
            steps {
              // Workspaces are kept: what an earlier build measured here is no evidence of this one.
              sh 'rm -rf "store/shard-$SHARD"'
              sh './ordeal doctor'
              // 1 (a broken promise) and 2 (inconclusive) are verdicts: the gate weighs them.
              script {
                int code = sh(
                  returnStatus: true,
                  script: '''./ordeal matrix --system "$SYSTEM" --seeds "$SEEDS" --time "$TIME" \
                    --faults "$FAULTS" --shard "$SHARD/4" --dir "store/shard-$SHARD"'''
                )
                if (code > 2) {
                  error("the matrix could not run: exit code ${code}")
                }
              }
              sh './ordeal run application --system "$SYSTEM" --faults mixed --time 120s --seed "$SHARD" --store "store/shard-$SHARD/mixed" || [ "$?" -le 2 ]'
            }
            post {
              always {
                stash name: "shard-${SHARD}", includes: "store/shard-${SHARD}/**", excludes: '**/nodes/*/store/**'
                archiveArtifacts allowEmptyArchive: true, artifacts: [
                  "store/shard-${SHARD}/**/report.html",
                  "store/shard-${SHARD}/**/latency.hlog",
                  "store/shard-${SHARD}/**/results.json"
                ].join(', ')
                junit testResults: "store/shard-${SHARD}/**/junit.xml", allowEmptyResults: true
              }
              unsuccessful {
                archiveArtifacts artifacts: "store/shard-${SHARD}/**", allowEmptyArchive: true
              }
            }
          }
        }
      }
    }

    stage('Merge and gate') {
      agent { label 'ordeal' }
      steps {
        sh 'rm -rf store/shard-* store/merged'
        unstash 'shard-1'
        unstash 'shard-2'
        unstash 'shard-3'
        unstash 'shard-4'
        // The merge's own verdict is weighed by the gate, which sees the runs that count in it and no others.
        script {
          int code = sh(
            returnStatus: true,
            script: './ordeal matrix --merge store/shard-1,store/shard-2,store/shard-3,store/shard-4 --dir store/merged'
          )
          if (code > 2) {
            error("the shards could not be merged: exit code ${code}")
          }
        }
        sh './ordeal gate store/merged store/shard-*/mixed --policy "$POLICY"'
      }
      post {
        always {
          archiveArtifacts artifacts: 'store/merged/**', allowEmptyArchive: true
        }
      }
    }
  }
}
