<?xml version="1.0"?>
<?mso-application progid="Excel.Sheet"?>
<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet" xmlns:html="http://www.w3.org/TR/REC-html40">
 <Styles>
  <Style ss:ID="s1"><Font ss:StrikeThrough="1"/></Style>
  <Style ss:ID="s2"><Font ss:FontName=".VnTimeH"/></Style>
 </Styles>
 <Worksheet ss:Name="Chương trình">
  <Table>
   <Column ss:Index="3" ss:Hidden="1"/>
   <Row><Cell ss:MergeAcross="3"><Data ss:Type="String">KỲ HỌP  THỨ 7</Data></Cell></Row>
   <Row ss:Index="3">
    <Cell ss:MergeDown="1"><Data ss:Type="DateTime">2025-07-09T00:00:00.000</Data></Cell>
    <Cell><Data ss:Type="DateTime">1899-12-31T07:30:00.000</Data></Cell>
    <Cell><Data ss:Type="DateTime">2025-07-09T14:00:00.000</Data></Cell>
    <Cell><Data ss:Type="DateTime">1899-12-31T01:30:00.000</Data></Cell>
   </Row>
   <Row ss:Hidden="1">
    <Cell ss:Index="2"><Data ss:Type="Number">10</Data></Cell>
    <Cell><Data ss:Type="Number">1.5</Data></Cell>
    <Cell><Data ss:Type="String">Chào cờ,&#10;khai mạc</Data></Cell>
   </Row>
   <Row>
    <Cell ss:StyleID="s1"><Data ss:Type="String">Lò Thị Hoà</Data></Cell>
    <Cell ss:Formula="=R[-1]C+15"><Data ss:Type="Number">25</Data></Cell>
    <Cell ss:Formula="=1/0"><Data ss:Type="Error">#DIV/0!</Data></Cell>
    <Cell ss:Formula="=&quot;&quot;"><Data ss:Type="String"></Data></Cell>
   </Row>
   <Row>
    <Cell ss:StyleID="s2"><Data ss:Type="String">héi ®ång</Data></Cell>
    <Cell ss:StyleID="s2"><ss:Data ss:Type="String" xmlns="http://www.w3.org/TR/REC-html40">¸<Font html:Face=".VnTime">nh</Font></ss:Data></Cell>
   </Row>
  </Table>
 </Worksheet>
 <Worksheet ss:Name="Ñaïi bieåu">
  <Table><Row><Cell><Data ss:Type="String">Y Blôm Nieâ</Data></Cell></Row></Table>
  <WorksheetOptions xmlns="urn:schemas-microsoft-com:office:excel"><Visible>SheetHidden</Visible></WorksheetOptions>
 </Worksheet>
</Workbook>
