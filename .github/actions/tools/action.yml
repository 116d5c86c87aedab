name: Tools
description: Makes the JDK, the Maven and the C compiler that build Ordeal the defaults of a job.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
      with: { distribution: temurin, java-version: "25", cache: maven }
    - shell: bash
      run: |
        tools=$(.github/install-tools)
        echo "$tools" >>"$GITHUB_ENV"
        sed -n 's|^MAVEN_HOME=\(.*\)|\1/bin|p' <<<"$tools" >>"$GITHUB_PATH"
