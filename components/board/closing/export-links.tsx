'use client'

import { Fragment, type ReactNode } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

// Not translated: names of file formats.
const formats = [
  { format: 'md', name: 'Markdown' },
  { format: 'csv', name: 'CSV' },
  { format: 'json', name: 'JSON' },
] as const

/** Download links for the board. They work without JavaScript. */
export function ExportLinks(): ReactNode {
  const { boardId, practice } = useBoardLive()
  if (practice) return null
  return (
    <p className="export-links fact text-muted">
      {t('Export:')}{' '}
      {formats.map(({ format, name }, at) => (
        <Fragment key={format}>
          {at > 0 ? ', ' : null}
          <a href={paths.api.boardExport(boardId, format)} download className="touch">
            {name}
          </a>
        </Fragment>
      ))}
    </p>
  )
}
