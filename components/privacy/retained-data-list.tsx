import type { ReactNode } from 'react'
import type { StoredData } from '#lib/privacy/rules-after-deletion'

/** Lists the data that is not deleted automatically. */
export function RetainedDataList({ lasting }: { lasting: readonly Pick<StoredData, 'what'>[] }): ReactNode {
  return (
    <ul>
      {lasting.map(({ what }) => (
        <li key={what}>{what}</li>
      ))}
    </ul>
  )
}
