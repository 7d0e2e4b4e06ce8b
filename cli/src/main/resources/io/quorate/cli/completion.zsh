#compdef kubectl-quorate
# Completes kubectl-quorate in zsh. Load it after compinit with: source <(kubectl quorate completion zsh)
_kubectl_quorate() {
  local -a lines
  lines=("${(@f)$(kubectl-quorate __complete "${(@)words[2,CURRENT]}" 2>/dev/null)}")
  compset -P '--*='
  if [[ $lines[-1] == :0 ]]; then
    _files
  else
    compadd -- "${(@)lines[1,-2]}"
  fi
}
compdef _kubectl_quorate kubectl-quorate
