import type { ReactNode } from 'react'
import type { StoredData } from '#domains/privacy/rules-data-kept-after-deletion'

export function RetainedDataList({ lasting }: { lasting: readonly Pick<StoredData, 'what'>[] }): ReactNode {
  return (
    <ul>
      {lasting.map(({ what }) => (
        <li key={what}>{what}</li>
      ))}
    </ul>
  )
}
