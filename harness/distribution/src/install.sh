#!/bin/sh
# Installs Ordeal for this user, after checking the download against SHA256SUMS.
# Linux gets the archive, which has its own Java. Any other system gets the container image, and a
# command 'ordeal' that runs it.
#
#   ORDEAL_RELEASE_URL   address of the folder with the files of a release
#   ORDEAL_PREFIX        where bin/ordeal and share/ordeal go; ~/.local where it is not set
#   ORDEAL_INSTALL       'archive' or 'image', to choose yourself
set -eu
published=''

fail() {
  printf 'ordeal: %s\n' "$1" >&2
  exit 75
}

fetch() { # name
  if command -v curl >/dev/null; then
    curl -fL --retry 2 --progress-bar -o "$scratch/$1" "$url/$1"
  else
    wget -q -O "$scratch/$1" "$url/$1"
  fi || fail "$url/$1 could not be downloaded with curl or wget."
}

fetch_checked() { # pattern of the name; sets $name
  line="$(grep -E "^[0-9a-f]{64}  $1\$" "$scratch/SHA256SUMS" | head -n 1)"
  [ -n "$line" ] || fail "$url has no $kind for the processor $processor."
  name="${line##* }"
  echo "Downloading $name"
  fetch "$name"
  if command -v sha256sum >/dev/null; then sum="$(sha256sum <"$scratch/$name")"; else sum="$(shasum -a 256 <"$scratch/$name")"; fi
  [ "${sum%% *}" = "${line%% *}" ] || fail "$name does not have the checksum that SHA256SUMS names; nothing was installed."
}

install_archive() {
  fetch_checked "ordeal-[0-9][0-9A-Za-z.-]*-linux-$processor\\.tar\\.gz"
  release="${name%-linux-*}"
  tar -xzf "$scratch/$name" -C "$scratch" --no-same-owner
  "$scratch/$release/runtime/bin/java" -version >/dev/null 2>&1 ||
    fail "its Java runtime does not start here (it needs glibc); install the container image with ORDEAL_INSTALL=image."
  [ ! -e "$share/$release" ] || mv "$share/$release" "$scratch/replaced"
  mv "$scratch/$release" "$share/$release"
  ln -sf "$share/$release/ordeal" "$prefix/bin/ordeal"
}

install_image() {
  docker info >/dev/null 2>&1 || fail "Ordeal runs in a Linux container on this system: install and start Docker first."
  fetch_checked "ordeal-harness-[0-9][0-9A-Za-z.-]*-$processor\\.tar\\.gz"
  version="${name#ordeal-harness-}"
  docker load -i "$scratch/$name"
  cat >"$scratch/ordeal" <<END
#!/bin/sh
# Runs Ordeal in a container that sees the current folder. While one command runs, the next joins it.
[ -t 0 ] && [ -t 1 ] && options=-it || options=-i
for name in ACCESS_KEY SECRET_KEY SECURITY_TOKEN CLOJARS_URL BROKER_JAVA_OPTIONS; do
  if printenv "ORDEAL_\$name" >/dev/null; then options="\$options -e ORDEAL_\$name"; fi
done
case "\$(docker ps -f 'name=^ordeal\$' --format 'in {{.Label "folder"}}')" in
  "") ;;
  "in \$PWD") exec docker exec \$options ordeal ordeal "\$@" ;;
  *) echo "ordeal: another command is running in another folder; go there, or end it first." >&2; exit 75 ;;
esac
exec docker run --rm \$options --name ordeal --label "folder=\$PWD" --init --pull never --user 0 \\
  --device /dev/fuse --cap-add SYS_ADMIN --security-opt apparmor=unconfined \\
  -p 127.0.0.1:8137-8160:8137-8160 -v ordeal:/data -v "\$PWD:/project" -w /project \\
  ordeal/harness:${version%-*} "\$@"
END
  chmod 755 "$scratch/ordeal"
  mv -f "$scratch/ordeal" "$prefix/bin/ordeal"
}

# In a function, so that a script that was cut off on its way does nothing.
main() {
  url="${ORDEAL_RELEASE_URL:-$published}"
  [ -n "$url" ] || fail "set ORDEAL_RELEASE_URL to the address of the folder that has this script."
  url="${url%/}"
  case "$(uname -m)" in
    x86_64 | amd64) processor=amd64 ;;
    aarch64 | arm64) processor=arm64 ;;
    *) processor="$(uname -m)" ;;
  esac
  if [ "$(uname -s)" = Linux ]; then kind=archive; else kind=image; fi
  kind="${ORDEAL_INSTALL:-$kind}"
  case "$kind" in archive | image) ;; *) fail "ORDEAL_INSTALL is '$kind'; it takes 'archive' or 'image'." ;; esac
  prefix="${ORDEAL_PREFIX:-$HOME/.local}"
  mkdir -p "$prefix/bin" "$prefix/share/ordeal" || fail "$prefix cannot be written; name another folder in ORDEAL_PREFIX."
  prefix="$(cd "$prefix" && pwd)"
  share="$prefix/share/ordeal"
  scratch="$(mktemp -d "$share/download.XXXXXX")"
  trap 'rm -rf "$scratch"' EXIT
  trap 'exit 130' INT TERM
  fetch SHA256SUMS
  "install_$kind"
  echo "Installed $prefix/bin/ordeal. Try: ordeal doctor"
  case ":$PATH:" in *":$prefix/bin:"*) ;; *) echo "First put it on your path: export PATH=\"$prefix/bin:\$PATH\"" ;; esac
}

main
