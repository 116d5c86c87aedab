// Build and unit tests, then the runs of the policy in shards over agents, then the gate.
// Jenkins installs the tools that are named jdk-25 and maven-3.10 under Manage Jenkins > Tools.
// Every agent needs GCC 16; the shards also need /dev/fuse (ordeal doctor tells).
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
    string(name: 'POLICY', defaultValue: 'harness/policies/release.yaml', description: 'what a release must have shown')
  }

  // In a job's first build only 'params' has the defaults; the shell's environment does not.
  environment {
    SYSTEM = "${params.SYSTEM}"
    POLICY = "${params.POLICY}"
  }

  stages {
    stage('Build and test') {
      agent { label 'ordeal' }
      tools {
        jdk 'jdk-25'
        maven 'maven-3.10'
      }
      steps {
        sh 'rm -rf target/ordeal' // A build that fails early must not publish the last build's page.
        sh 'mvn -B -ntp verify -Pintegration,chaos'
      }
      post {
        always {
          junit testResults: '**/target/surefire-reports/TEST-*.xml, **/target/failsafe-reports/TEST-*.xml'
          // The page is target/ordeal/index.html among the artifacts.
          archiveArtifacts artifacts: 'target/ordeal/**', excludes: '**/nodes/*/store/**', allowEmptyArchive: true
          junit testResults: 'target/ordeal/junit.xml'
        }
      }
    }

    stage('Runs') {
      matrix {
        axes {
          axis {
            name 'SHARD'
            values '1', '2', '3', '4'
          }
        }
        agent { label 'ordeal' }
        tools {
          jdk 'jdk-25'
          maven 'maven-3.10'
        }
        stages {
          stage('Shard') {
            steps {
              // Workspaces are kept: what an earlier build measured here is no evidence of this one.
              sh 'rm -rf "ordeal-store/shard-$SHARD"'
              sh './ordeal doctor'
              sh './ordeal gate --run --keep-going --system "$SYSTEM" --policy "$POLICY" --shard "$SHARD/4" --store "ordeal-store/shard-$SHARD"'
              stash name: "shard-${SHARD}", includes: "ordeal-store/shard-${SHARD}/**", excludes: '**/nodes/*/store/**', allowEmpty: true
            }
          }
        }
      }
    }

    stage('Gate') {
      agent { label 'ordeal' }
      tools {
        jdk 'jdk-25'
        maven 'maven-3.10'
      }
      steps {
        sh 'rm -rf ordeal-store'
        unstash 'shard-1'
        unstash 'shard-2'
        unstash 'shard-3'
        unstash 'shard-4'
        // Not every fault is a trial: --run makes what the shards have left.
        sh './ordeal gate --run --system "$SYSTEM" --policy "$POLICY" --store ordeal-store'
      }
      post {
        always {
          archiveArtifacts artifacts: 'ordeal-store/**', excludes: '**/nodes/*/store/**', allowEmptyArchive: true
          junit testResults: 'ordeal-store/junit.xml'
        }
      }
    }
  }
}
