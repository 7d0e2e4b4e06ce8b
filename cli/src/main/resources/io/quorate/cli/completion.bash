# Completes kubectl-quorate in bash. Load it with: source <(kubectl quorate completion bash)
_kubectl_quorate() {
  local words line
  # COMP_WORDS would split --namespace=shop into three words.
  read -ra words <<<"${COMP_LINE:0:COMP_POINT}"
  [[ ${COMP_LINE:COMP_POINT-1:1} != ' ' ]] || words+=('')
  COMPREPLY=()
  while IFS= read -r line; do
    case $line in
      :0) compopt -o default ;;
      :*) ;;
      *) COMPREPLY+=("$line") ;;
    esac
  done < <(kubectl-quorate __complete "${words[@]:1}" 2>/dev/null)
}
complete -F _kubectl_quorate kubectl-quorate
