import type { ReactNode } from 'react'
import { CopyableTextBox } from '#components/organize/copyable-text-box.tsx'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { embedSnippets } from '#lib/events/view-embed'
import { paths } from '#lib/paths'

export function EmbedSnippetsSection({ name, siteUrl }: { name: string; siteUrl: string }): ReactNode {
  const { frame, readme } = embedSnippets(name, siteUrl)
  return (
    <CollapsibleFields title="On other sites" summary="Snippets to copy">
      <div>
        <p>
          <strong>On a website.</strong> Paste this HTML to show your next three events. It stays up to date, and has no
          scripts or cookies.{' '}
          <a className="text-link" href={paths.embed()}>
            See what it shows
          </a>
          .
        </p>
        <CopyableTextBox label="HTML for a website" text={frame} button="Copy HTML" />
      </div>
      <div>
        <p>
          <strong>In a README.</strong> Paste this Markdown to show a picture that is always of your next event.
        </p>
        {/* biome-ignore lint/performance/noImgElement: it is the picture that other sites get */}
        <img
          src={paths.embedPicture()}
          alt="Your next event, as a README shows it"
          width={1200}
          height={630}
          loading="lazy"
          className="mt-3 h-auto w-96 max-w-full rounded-field"
        />
        <CopyableTextBox label="Markdown for a README" text={readme} button="Copy Markdown" />
      </div>
    </CollapsibleFields>
  )
}
