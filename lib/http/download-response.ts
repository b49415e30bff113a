/** Answers with a file that the browser saves as `name`, and that no cache keeps. */
export function downloadResponse(name: string, type: string, body: BodyInit): Response {
  const headers = {
    'content-type': type,
    'content-disposition': `attachment; filename="${name}"`,
    'cache-control': 'no-store',
  }
  return new Response(body, { headers })
}
