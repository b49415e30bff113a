import type { ReactNode } from 'react'

export function Prose({ children }: { children: ReactNode }): ReactNode {
  return <div className="prose-quorum">{children}</div>
}
