import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { paths } from '#lib/paths'

export function ExportSection(): ReactNode {
  return (
    <CollapsibleFields title="Export" summary="Take everything with you">
      <p>
        One ZIP file with your events, notes and library as a website that opens in any browser. Another Quorum site can
        import it.
      </p>
      <p className="text-muted">
        Its folder “private” has drafts, people, subscribers and RSVPs. Share only the folder “public”.
      </p>
      <p>
        <ButtonLink href={paths.api.export()} variant="secondary" plain>
          Download export
        </ButtonLink>
      </p>
    </CollapsibleFields>
  )
}
