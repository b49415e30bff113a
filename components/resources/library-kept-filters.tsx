import type { ReactNode } from 'react'

/** The query parameters of the address `from` as hidden fields, so that a GET form keeps them. */
export function KeptFilters({ from, except = [] }: { from: string; except?: readonly string[] }): ReactNode {
  const kept = [...new URLSearchParams(from.split('?')[1])].filter(([name]) => !except.includes(name))
  return kept.map(([name, value]) => <input key={name} type="hidden" name={name} value={value} />)
}
